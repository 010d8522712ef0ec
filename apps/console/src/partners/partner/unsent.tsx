import { Alert, Anchor, Button, List, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { Refusal } from '../../shared/refusals/refusal.js';
import { reportsDanger } from '../../shared/offline/queued-report.js';
import type { QueuedMessage } from '../../shared/offline/queued-report.js';
import { caseOfRefusal, useOfflineQueue, useQueueRetry } from '../../shared/offline/offline-queue.js';
import { EvictionNotice } from '../../shared/offline/eviction-notice.js';

/** Names the request, and links to it unless the confirmation can no longer be decrypted. */
function Confirmation({ id, requestId }: Pick<QueuedMessage, 'id'> & { readonly requestId?: string }) {
  const { t } = useTranslation('partner');
  const [number = '', partnerId = ''] = id.split('/');
  const name = t('letters.confirmation', { number });
  if (requestId === undefined) return name;
  return (
    <Anchor component={Link} href={`/requests/${requestId}?partner=${partnerId}`} size="sm" c="inherit" underline="always">
      {name}
    </Anchor>
  );
}

/** Lists the messages that wait for a network, those that the server rejected, and those that can no longer be decrypted. */
function QueueNotices({ left, lost, discard }: Pick<ReturnType<typeof useOfflineQueue>, 'left' | 'lost' | 'discard'>) {
  const { t } = useTranslation('partner');
  const refused = left.filter((queued) => queued.refused !== undefined);
  const waiting = left.length - refused.length;
  return (
    <>
      {lost.length > 0 && (
        <Alert color="red">
          <Text size="sm" fw={700}>
            {t('letters.lost')}
          </Text>
          <List size="sm">
            {lost.map((each) => (
              <List.Item key={each.name}>
                {each.to === 'follow-up' ? (
                  <Anchor component={Link} href={`/follow-ups/${each.id}`} size="sm">
                    {t('report.title')}
                  </Anchor>
                ) : each.to === 'confirmation' ? (
                  <Confirmation id={each.id} />
                ) : (
                  `${t('case', { reference: caseNumberOf(each.id) })} · ${t(each.to as 'arrival')}`
                )}{' '}
                <Button size="xs" variant="default" onClick={() => void discard(each)}>
                  {t('letters.discard')}
                </Button>
              </List.Item>
            ))}
          </List>
        </Alert>
      )}
      {waiting > 0 && (
        <Alert color="yellow" title={t('letters.waiting', { count: waiting })}>
          <Text size="sm">{t('letters.explained')}</Text>
          <EvictionNotice />
        </Alert>
      )}
      {refused.length > 0 && (
        <Alert color="red" title={t('letters.refused')}>
          <List size="sm">
            {refused.map((queued) => (
              <List.Item key={queued.idempotencyKey}>
                {queued.letter.to === 'follow-up' ? (
                  <Anchor component={Link} href={`/follow-ups/${queued.letter.id}`} size="sm">
                    {t('report.title')}
                  </Anchor>
                ) : queued.letter.to === 'confirmation' ? (
                  <Confirmation {...queued.letter} />
                ) : (
                  t(queued.letter.to as 'arrival')
                )}
                :{' '}
                {queued.refused !== undefined && (
                  <Refusal problem={queued.refused} withAdvice={caseOfRefusal(queued.refused) !== undefined} />
                )}{' '}
                {(queued.letter.to === 'follow-up' || queued.letter.to === 'confirmation') && !reportsDanger(queued.letter) && (
                  <Button size="xs" variant="default" onClick={() => void discard(queued)}>
                    {t(queued.letter.to === 'confirmation' ? 'letters.discard-confirmation' : 'letters.discard')}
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

/**
 * Rendered above every partner screen, so that queued messages are sent from any page. The page does not wait for this component's
 * translations.
 */
export default function Unsent() {
  const { left, lost, discard } = useOfflineQueue();
  const isAny = left.length + lost.length > 0;
  useQueueRetry();
  return (
    <Stack gap="xs" role="status" maw={1100} mx="auto" mb={isAny ? 'md' : 0}>
      {isAny && (
        <Suspense>
          <QueueNotices left={left} lost={lost} discard={discard} />
        </Suspense>
      )}
    </Stack>
  );
}
