import { Button, Group, List, NativeSelect, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { comma } from '../../shared/ui/format.js';

type Topic = NonNullable<components['schemas']['SubscriptionDto']['topics']>[number];
const SEVERITIES = ['info', 'warning', 'high', 'critical'] as const;
const EVENTS = [
  'return.status-changed',
  'return.objection-lodged',
  'return.objection-resolved',
  'country-risk.changed',
] as const satisfies readonly Topic[];
const ALERTS = 'alerts';

/** Chooses the events that a webhook receives. A new webhook receives nothing until one is chosen. */
export function EventChoice({ webhookId }: { readonly webhookId: string }) {
  const { t } = useTranslation(['webhooks', 'alerts', 'alert-titles']);
  const [topic, setTopic] = useState<string>(ALERTS);
  const [minSeverity, setSeverity] = useState<(typeof SEVERITIES)[number]>('info');
  const found = api.useQuery('get', '/api/subscriptions');
  const add = api.useMutation('post', '/api/subscriptions');
  const remove = api.useMutation('delete', '/api/subscriptions/{id}');
  const error = add.error ?? remove.error;
  const own = (found.data?.items ?? []).filter((each) => each.webhookId === webhookId);
  const nameOf = (topics: readonly string[], from: (typeof SEVERITIES)[number]): string =>
    topics.length === 0
      ? t('webhooks:alerts-from', { severity: t(`alerts:severity.${from}`) })
      : topics
          .map((each) =>
            each.startsWith('AL-') ? t(`alert-titles:alert.${each as 'AL-01'}`) : t(`webhooks:${each as 'country-risk.changed'}`),
          )
          .join(comma());
  const send = (): void => {
    const topics = EVENTS.filter((event) => event === topic);
    add.mutate({ body: { channel: 'webhook', webhookId, minSeverity, ...(topics.length === 0 ? {} : { topics }) } });
  };
  return (
    <div>
      <Loaded query={found}>{() => <Text size="sm">{t(own.length === 0 ? 'webhooks:sent.nothing' : 'webhooks:sent')}</Text>}</Loaded>
      <List size="sm" spacing={4} mb="xs">
        {own.map(({ subscriptionId, topics, minSeverity: from }) => {
          const what = nameOf(topics, from);
          return (
            <List.Item key={subscriptionId}>
              {what}{' '}
              <Button
                size="compact-xs"
                variant="default"
                aria-label={`${t('alerts:mail.stop')}: ${what}`}
                loading={remove.isPending}
                onClick={() => remove.mutate({ params: { path: { id: subscriptionId } } })}
              >
                {t('alerts:mail.stop')}
              </Button>
            </List.Item>
          );
        })}
      </List>
      <Group align="flex-end">
        <NativeSelect
          label={t('webhooks:topic')}
          value={topic}
          data={[{ value: ALERTS, label: t('webhooks:alerts') }, ...EVENTS.map((value) => ({ value, label: t(`webhooks:${value}`) }))]}
          onChange={({ currentTarget }) => setTopic(currentTarget.value)}
        />
        {topic === ALERTS && (
          <NativeSelect
            label={t('alerts:severity')}
            value={minSeverity}
            data={SEVERITIES.map((value) => ({ value, label: t(`alerts:severity.${value}`) }))}
            onChange={({ currentTarget }) => setSeverity(currentTarget.value as typeof minSeverity)}
          />
        )}
        <Button variant="default" loading={add.isPending} onClick={send}>
          {t('webhooks:send-this')}
        </Button>
      </Group>
      {error !== null && <ProblemNotice error={error} isWrite />}
    </div>
  );
}
