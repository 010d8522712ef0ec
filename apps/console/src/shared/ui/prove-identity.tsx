import { Alert, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useMe } from '../app/person.js';
import { ProofButton } from './problem-notice.js';

/** The time that a user needs to write reasons before their authentication becomes too old. */
const MIN_FRESH_SECONDS = 120;

/** Prompts for re-authentication above actions that need a recent sign-in. Renders nothing while the sign-in is recent. */
export function ProveIdentity() {
  const { t } = useTranslation();
  if (useMe().freshSeconds > MIN_FRESH_SECONDS) return null;
  return (
    <Alert color="yellow">
      <Stack gap="xs">
        <Text size="sm">{t('session.prove-explained')}</Text>
        <ProofButton />
      </Stack>
    </Alert>
  );
}
