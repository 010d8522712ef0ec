import { Alert, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { useIsOnline } from '../shared/api/connection.js';
import { problemOf } from '../shared/api/problem.js';
import { countUnsent } from '../shared/ui/encrypted-storage.js';
import { ProblemNotice } from '../shared/ui/problem-notice.js';
import { Offline } from './offline.js';
import { Welcome } from './welcome.js';

/** What is kept here can be read only by its writer, once they are in; that it waits is said before. */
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

/** Nobody is signed in, or nobody can say who: there is no network, or no answer. */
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
