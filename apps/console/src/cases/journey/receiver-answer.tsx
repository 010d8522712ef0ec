import { Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { Journey } from './legs.js';

interface Props {
  readonly caseRef: string;
  readonly journey: Journey;
  readonly answers: components['schemas']['HandoverView']['otherReceivers'];
}

/**
 * Lets the lead partner accept or refuse a journey's different receiver or new arrival point. The partner can change its reply until the
 * departure.
 */
export function ReceiverAnswer({ caseRef, journey: { journeyId, version }, answers }: Props) {
  const { t } = useTranslation('journey');
  const send = api.useMutation('post', '/api/returns/{caseRef}/handover/receiver');
  const asked = answers.find((each) => each.journeyId === journeyId);
  if (asked === undefined) return null;
  const { state, toAccept } = asked;
  const question = toAccept.map((what) => t(`${what}.ask`)).join(' ');
  return (
    <Paper withBorder p="sm" role="group" aria-label={question}>
      <Stack gap="xs">
        <Text fw={600}>{question}</Text>
        <div role="status">
          {state !== 'awaited' && <StatusBadge tone={state === 'accepted' ? 'success' : 'danger'}>{t(`receiver.${state}`)}</StatusBadge>}
        </div>
        <Group>
          {(['accepted', 'refused'] as const).map((answer) => (
            <Button
              key={answer}
              variant="default"
              disabled={answer === state}
              loading={send.isPending}
              onClick={() => send.mutate({ params: { path: { caseRef } }, body: { journeyId, version, answer } })}
            >
              {t(answer === 'accepted' ? 'receiver.accept' : 'receiver.refuse')}
            </Button>
          ))}
        </Group>
        {send.error !== null && <ProblemNotice error={send.error} isWrite />}
      </Stack>
    </Paper>
  );
}
