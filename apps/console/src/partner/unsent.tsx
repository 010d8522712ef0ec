import { Alert, Anchor, Button, List, Stack, Text } from '@mantine/core';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { Refusal } from '../refusals/refusal.js';
import { tellsOfDanger } from './letter.js';
import { caseOfRefusal, useLetters, useSending } from './letters.js';

/** What waits for a network, and what was not accepted when there was one. */
function Letters({ left, discard }: Pick<ReturnType<typeof useLetters>, 'left' | 'discard'>) {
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
            {refused.map((kept) => (
              <List.Item key={kept.idempotencyKey}>
                {kept.letter.to === 'follow-up' ? (
                  <Anchor component={Link} href={`/follow-ups/${kept.letter.id}`} size="sm">
                    {t('menu.follow-ups')}
                  </Anchor>
                ) : (
                  t(kept.letter.to)
                )}
                : {kept.refused !== undefined && <Refusal problem={kept.refused} withAdvice={caseOfRefusal(kept.refused) !== undefined} />}{' '}
                {kept.letter.to === 'follow-up' && !tellsOfDanger(kept.letter) && (
                  <Button size="xs" variant="default" onClick={() => void discard(kept)}>
                    {t('letters.discard')}
                  </Button>
                )}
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
  const { left, discard } = useLetters();
  useSending();
  return (
    <Stack gap="xs" role="status" maw={1100} mx="auto" mb={left.length > 0 ? 'md' : 0}>
      {left.length > 0 && (
        <Suspense>
          <Letters left={left} discard={discard} />
        </Suspense>
      )}
    </Stack>
  );
}
