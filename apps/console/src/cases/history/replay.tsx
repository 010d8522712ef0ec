import { Alert, Button, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

/** Recomputes a review with the rules and data of its date, to prove that it has not been altered. */
export function Replay({ reviewId }: { readonly reviewId: string }) {
  const { t } = useTranslation('history');
  const replay = api.useMutation('post', '/api/risk-reviews/{reviewId}/replay');
  return (
    <Stack gap="xs">
      <Text size="sm">{t('replay.explained')}</Text>
      <Button
        w="fit-content"
        variant="default"
        loading={replay.isPending}
        onClick={() => replay.mutate({ params: { path: { reviewId } } })}
      >
        {t('replay')}
      </Button>
      {replay.data !== undefined && (
        <Alert color={replay.data.identical ? 'green' : 'red'} role="status">
          {t(replay.data.identical ? 'replay.same' : 'replay.differs')}
        </Alert>
      )}
      {replay.error !== null && <ProblemNotice error={replay.error} />}
    </Stack>
  );
}
