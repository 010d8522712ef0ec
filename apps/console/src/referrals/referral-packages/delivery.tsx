import { Button, Group, Stack } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { download } from '../../shared/ui/download.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

export type Channel = 'api' | 'file';

export const STATE_TONES = {
  sent: 'waiting',
  received: 'action',
  accepted: 'success',
  declined: 'danger',
  revoked: 'neutral',
  expired: 'neutral',
} as const;

interface Props {
  readonly message: 'referral' | 'revocation' | 'answer';
  readonly packageId: string;
  readonly hasAddress: boolean;
  /** True if the message has not been delivered yet. */
  readonly isDue: boolean;
  readonly deliver: (channel: Channel) => Promise<{ readonly data?: { readonly envelope?: object }; readonly error?: unknown }>;
}

/** Sends a signed message to a focal point, or saves it as a file. */
export function Delivery({ message, packageId, hasAddress, isDue, deliver }: Props) {
  const { t } = useTranslation('referral-packages');
  const sending = useMutation({
    mutationFn: async (channel: Channel) => {
      const { data, error } = await deliver(channel);
      if (data === undefined) throw error;
      if (data.envelope !== undefined) download(`${message}-${packageId}.json`, 'application/json', JSON.stringify(data.envelope));
    },
  });
  const channels = hasAddress ? (['api', 'file'] as const) : (['file'] as const);
  return (
    <Stack gap="xs" mt="xs">
      <Group gap="xs">
        {channels.map((channel, index) => (
          <Button
            key={channel}
            size="xs"
            variant={isDue && index === 0 ? 'filled' : 'default'}
            loading={sending.isPending && sending.variables === channel}
            onClick={() => sending.mutate(channel)}
          >
            {t(`deliver.${channel}`, { message: t(`message.${message}`) })}
          </Button>
        ))}
      </Group>
      {sending.error !== null && <ProblemNotice error={sending.error} />}
    </Stack>
  );
}
