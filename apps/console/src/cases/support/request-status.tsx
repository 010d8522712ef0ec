import { Button, Group, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import type { Tone } from '../../shared/ui/status-badge.js';
import { useRequestOf } from './request-of.js';

const TONES = {
  paused: 'neutral',
  provisional: 'neutral',
  'no-partner': 'danger',
  sent: 'waiting',
  'partly-confirmed': 'waiting',
  'in-doubt': 'waiting',
  confirmed: 'success',
} as const satisfies Record<string, Tone>;

interface Props {
  readonly caseRef: string;
  /** How many partners the request is for. */
  readonly partners: number;
  readonly maySend: boolean;
}

/** Shows the request number and whether partners have been notified, and lets the officer notify them now. */
export default function RequestStatus({ caseRef, partners, maySend }: Props) {
  const { t } = useTranslation(['support', 'case']);
  const format = useFormat();
  const { request, status, refetch } = useRequestOf(caseRef);
  const send = api.useMutation('post', '/api/support-requests/{id}/send', { onSuccess: () => refetch() });
  if (request === undefined || status === undefined) return null;
  const { supportRequestId: id, number, provisional, paused, notifyAt = null } = request;
  return (
    <Stack gap="xs">
      <Group gap="xs" role="status">
        <Text size="sm" fw={600}>
          {t('request.number', { number })}
        </Text>
        <StatusBadge tone={TONES[status]}>{t(`request.${status}`)}</StatusBadge>
      </Group>
      <SideNote>
        {paused ? t('request.paused-explained') : t(provisional ? 'request.suitable' : 'case:support.asked', { count: partners })}
        {request.isPauseShown === true && ` ${t('request.paused-shown')}`}
      </SideNote>
      {notifyAt !== null && (
        <Text size="sm">
          {t(provisional ? 'request.provisional-explained' : 'request.changes-waiting', { when: format.time(notifyAt) })}
        </Text>
      )}
      {notifyAt !== null && maySend && (
        <Button variant="default" w="fit-content" loading={send.isPending} onClick={() => send.mutate({ params: { path: { id } } })}>
          {t('request.send')}
        </Button>
      )}
      {send.error !== null && <ProblemNotice error={send.error} isWrite />}
    </Stack>
  );
}
