import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useZonedTime } from '../../shared/ui/zoned-time.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useIsComplete, useOnBehalf } from './on-behalf.js';
import type { SupportRequest } from './support-request.js';

interface Props {
  readonly request: SupportRequest;
  readonly hour: components['schemas']['ArrivalHourView'];
  readonly onDone: () => void;
}

/**
 * Asks the partner to accept the arrival time after a rebooking or a conditional confirmation. The person cannot depart until the partner
 * confirms that they will be met.
 */
export default function ArrivalTime({
  request,
  hour: { arrivesAt, timeZone, state, refusalId = null, othersConditions = [] },
  onDone,
}: Props) {
  const { t } = useTranslation(['partner', 'terms']);
  const when = useZonedTime()(arrivesAt, timeZone);
  const { onBehalf } = useOnBehalf(request.partnerId);
  const isComplete = useIsComplete();
  const params = { path: { id: request.supportRequestId } };
  const answered = api.useMutation('post', '/api/support-requests/{id}/arrival-hour', { onSettled: onDone });
  const calledBack = api.useMutation('post', '/api/support-requests/{id}/arrival-hour/call-back', { onSuccess: onDone });
  const sendAnswer = (answer: 'accepted' | 'refused') => {
    if (isComplete())
      answered.mutate({
        params,
        body: { arrivesAt, answer, othersConditions, refusalId, ...(onBehalf === undefined ? {} : { onBehalf }) },
      });
  };
  const error = answered.error ?? calledBack.error;
  if (state === 'accepted') return <Alert color="green">{t('hour.accepted', { when })}</Alert>;
  return (
    <Stack>
      <Alert color="orange">{t(state === 'refused' ? 'hour.refused' : 'hour.asked', { when })}</Alert>
      {othersConditions.map((condition) => (
        <Text key={condition}>{t('hour.others-condition', { condition: t(`terms:condition.${condition}`) })}</Text>
      ))}
      {state === 'awaiting-call-back' && onBehalf !== undefined && (
        <>
          <Text size="sm">{t('behalf.call-back-explained')}</Text>
          <Button
            size="md"
            w="fit-content"
            loading={calledBack.isPending}
            onClick={() => calledBack.mutate({ params, body: { arrivesAt } })}
          >
            {t('behalf.call-back')}
          </Button>
        </>
      )}
      <Group>
        {state !== 'awaiting-call-back' && (
          <Button size="md" loading={answered.isPending} onClick={() => sendAnswer('accepted')}>
            {t('hour.yes')}
          </Button>
        )}
        {state !== 'refused' && (
          <Button size="md" variant="default" loading={answered.isPending} onClick={() => sendAnswer('refused')}>
            {t('hour.no')}
          </Button>
        )}
      </Group>
      {error !== null && <ProblemNotice error={error} isWrite />}
    </Stack>
  );
}
