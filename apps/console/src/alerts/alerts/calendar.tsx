import { Button, Group, Stack, Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

/** Creates or revokes a secret URL for the deadline feed, because a calendar program cannot sign in. */
export function Calendar() {
  const { t } = useTranslation('alerts');
  const create = api.useMutation('post', '/api/subscriptions/calendar', { onSuccess: (): void => revoke.reset() });
  const revoke = api.useMutation('delete', '/api/subscriptions/calendar', { onSuccess: (): void => create.reset() });
  const error = create.error ?? revoke.error;
  return (
    <TitledSection id="calendar" title={t('calendar')}>
      <Stack maw={560}>
        <Text>{t('calendar.explained')}</Text>
        {create.data !== undefined && (
          <TextInput
            label={t('calendar.address')}
            description={t('calendar.address-explained')}
            value={create.data.url}
            readOnly
            autoFocus
            dir="ltr"
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        )}
        {revoke.isSuccess && <Text role="status">{t('calendar.ended')}</Text>}
        {error !== null && <ProblemNotice error={error} isWrite />}
        <Group>
          <Button variant="default" loading={create.isPending} onClick={() => create.mutate({})}>
            {t('calendar.make')}
          </Button>
          <Button variant="default" loading={revoke.isPending} onClick={() => revoke.mutate({})}>
            {t('calendar.end')}
          </Button>
        </Group>
      </Stack>
    </TitledSection>
  );
}
