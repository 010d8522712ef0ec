import { Alert, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { useIsOnline } from '../shared/api/connection.js';
import { problemOf } from '../shared/api/problem.js';
import { countUnsent } from '../shared/ui/encrypted-storage.js';
import { ProblemNotice } from '../shared/ui/problem-notice.js';
import { Offline } from './offline.js';
import { Welcome } from './welcome.js';

/** Shows the number of unsent items before sign-in. Only their author can read them, after signing in. */
function Unsent() {
  const { t } = useTranslation();
  const { data: count = 0 } = useQuery({ queryKey: ['unsent'], queryFn: countUnsent, networkMode: 'always' });
  if (count === 0) return null;
  return (
    <Alert color="yellow" role="status" title={t('unsent', { count })}>
      <Text size="sm">{t('unsent.explained')}</Text>
    </Alert>
  );
}

interface Props {
  readonly because: unknown;
  readonly askAgain: () => void;
}

/** Shown when no user is signed in, or when the session cannot be checked because the server is unreachable. */
export function SignInRequired({ because, askAgain }: Props) {
  const isOnline = useIsOnline();
  if (problemOf(because)?.status === 401)
    return (
      <Welcome>
        <Unsent />
      </Welcome>
    );
  return (
    <Stack component="main" p="md" gap="md">
      {isOnline ? <ProblemNotice error={because} retry={askAgain} /> : <Offline />}
      <Unsent />
    </Stack>
  );
}
