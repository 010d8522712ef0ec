import { Alert, Anchor, List, Stack, Text } from '@mantine/core';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { Refusal } from '../refusals/refusal.js';
import { caseOfRefusal, useLetters, useSending } from './letters.js';

/** What waits for a network, and what was not accepted when there was one. */
function Letters({ left }: Pick<ReturnType<typeof useLetters>, 'left'>) {
  const { t } = useTranslation('partner');
  const refused = left.filter((kept) => kept.refused !== undefined);
  const waiting = left.length - refused.length;
  return (
    <>
      {waiting > 0 && (
        <Alert color="yellow" title={t('letters.waiting', { count: waiting })}>
          <Text size="sm">{t('letters.explained')}</Text>
        </Alert>
      )}
      {refused.length > 0 && (
        <Alert color="red" title={t('letters.refused')}>
          <List size="sm">
            {refused.map(({ letter: { to, id }, refused: problem, idempotencyKey }) => (
              <List.Item key={idempotencyKey}>
                {to === 'follow-up' ? (
                  <Anchor component={Link} href={`/follow-ups/${id}`} size="sm">
                    {t('menu.follow-ups')}
                  </Anchor>
                ) : (
                  t(to)
                )}
                : {problem !== undefined && <Refusal problem={problem} withAdvice={caseOfRefusal(problem) !== undefined} />}
              </List.Item>
            ))}
          </List>
        </Alert>
      )}
    </>
  );
}

/** Above every screen of a partner: what was sent off leaves from wherever they are, and its words are not waited for. */
export default function Unsent() {
  const { left } = useLetters();
  useSending();
  return (
    <Stack gap="xs" role="status" maw={1100} mx="auto" mb={left.length > 0 ? 'md' : 0}>
      {left.length > 0 && (
        <Suspense>
          <Letters left={left} />
        </Suspense>
      )}
    </Stack>
  );
}
