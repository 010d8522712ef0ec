import { Alert, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useMe } from '../app/person.js';
import { ProofButton } from './problem-notice.js';

/** Time to write reasons before the proof of who writes them is too old. */
const ENOUGH_S = 120;

/** Above what only somebody may do who lately proved who they are. Says nothing as long as they did. */
export function ProveIdentity() {
  const { t } = useTranslation();
  if (useMe().freshSeconds > ENOUGH_S) return null;
  return (
    <Alert color="yellow">
      <Stack gap="xs">
        <Text size="sm">{t('session.prove-explained')}</Text>
        <ProofButton />
      </Stack>
    </Alert>
  );
}
