import { Alert, Button, List, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { problemOf, slugOf } from '../api/problem.js';
import { useRefusal } from '../refusals/refusal.js';

/** The way to prove anew who somebody is: beside the page, so that what was typed in it stays. */
export function ProofButton() {
  const { t } = useTranslation();
  return (
    <Button component="a" w="fit-content" size="xs" href="/auth/step-up?return_to=/signed-in" target="_blank">
      {t('session.prove')}
    </Button>
  );
}

interface Props {
  readonly error: unknown;
  /** For what was only read: the way to ask again. */
  readonly retry?: () => void;
  /** For what was to be written: whether anything was saved is said too. */
  readonly isWrite?: boolean;
  /** For what was read before and could not be read anew: that it may have changed is said too. */
  readonly isOld?: boolean;
  /** A link to the rejected field, if the form has one. */
  readonly linkTo?: (pointer: string, message: ReactNode) => ReactNode;
}

/** What happened, whether anything was saved, what to do. Fields that a form shows by themselves need not be repeated. */
export function ProblemNotice({ error, retry, isWrite = false, isOld = false, linkTo }: Props) {
  const { t } = useTranslation();
  const problem = problemOf(error);
  const { isReady, title, detail, breaches, advice } = useRefusal(problem);
  const isUncertain = problem === undefined || problem.status >= 500;
  if (problem !== undefined && !isReady) return null;
  return (
    <Alert color="red" role="alert" title={problem === undefined ? t('problem.offline') : title}>
      <Stack gap="xs">
        {detail !== undefined && <Text size="sm">{detail}</Text>}
        {breaches.length > 0 && (
          <List size="sm" spacing={6}>
            {breaches.map(({ key, pointer, message, said }) => (
              <List.Item key={key}>{linkTo?.(pointer, message) ?? said}</List.Item>
            ))}
          </List>
        )}
        {isWrite && <Text size="sm">{isUncertain ? t('problem.maybe-saved') : t('problem.nothing-saved')}</Text>}
        {isOld && <Text size="sm">{t('problem.old')}</Text>}
        <Text size="sm">{problem === undefined ? t('do.offline') : advice}</Text>
        {slugOf(error) === 'insufficient-user-authentication' && <ProofButton />}
        {retry !== undefined && (
          <Button w="fit-content" size="xs" variant="default" onClick={retry}>
            {t('problem.retry')}
          </Button>
        )}
      </Stack>
    </Alert>
  );
}
