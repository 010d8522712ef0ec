import { Anchor, Button, Group, List, NativeSelect, Stack, Switch, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { Calendar } from './calendar.js';
import { chooseSound, hasSound, ring } from './sound.js';

type Wanted = components['schemas']['SubscriptionDto'];

const SEVERITIES = ['info', 'warning', 'high', 'critical'] as const;
const DIGESTS = ['immediate', 'hourly', 'daily'] as const;

/** Of this browser alone. */
function Sound() {
  const { t } = useTranslation('alerts');
  const [isOn, setOn] = useState(hasSound);
  return (
    <Switch
      label={t('sound')}
      description={t('sound.explained')}
      checked={isOn}
      onChange={({ currentTarget: { checked } }) => {
        chooseSound(checked);
        setOn(checked);
        if (checked) ring();
      }}
    />
  );
}

function ByMail() {
  const { t } = useTranslation('alerts');
  const [typed, setTyped] = useState({ address: '', minSeverity: 'high', digest: 'immediate' });
  const found = api.useQuery('get', '/api/subscriptions');
  const add = api.useMutation('post', '/api/subscriptions');
  const remove = api.useMutation('delete', '/api/subscriptions/{id}');
  const field = (name: keyof typeof typed) => ({
    label: t(`mail.${name}`),
    value: typed[name],
    error: fieldError(add.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => setTyped({ ...typed, [name]: currentTarget.value }),
  });
  const send = async (): Promise<void> => {
    await add.mutateAsync({ body: { ...typed, channel: 'email' } as Wanted });
    setTyped({ ...typed, address: '' });
  };
  return (
    <section aria-labelledby="mail">
      <Title order={2} id="mail" mb="xs">
        {t('mail')}
      </Title>
      <Loaded query={found}>
        {({ items }) => (
          <List mb="xs" spacing="xs">
            {items
              .filter(({ channel }) => channel === 'email')
              .map(({ subscriptionId, address, minSeverity, digest }) => (
                <List.Item key={subscriptionId}>
                  {address} · {t('severity')}: {t(`severity.${minSeverity}`)} · {t(`digest.${digest}`)}{' '}
                  <Button
                    size="compact-xs"
                    variant="default"
                    loading={remove.isPending}
                    aria-label={`${t('mail.stop')}: ${address ?? ''}`}
                    onClick={() => remove.mutate({ params: { path: { id: subscriptionId } } })}
                  >
                    {t('mail.stop')}
                  </Button>
                </List.Item>
              ))}
          </List>
        )}
      </Loaded>
      <form
        aria-labelledby="mail"
        onSubmit={(event) => {
          event.preventDefault();
          send().catch(() => undefined); // shown below
        }}
      >
        <Stack maw={480}>
          <TextInput {...field('address')} type="email" required maxLength={254} autoComplete="email" />
          <NativeSelect {...field('minSeverity')} data={SEVERITIES.map((value) => ({ value, label: t(`severity.${value}`) }))} />
          <NativeSelect {...field('digest')} data={DIGESTS.map((value) => ({ value, label: t(`digest.${value}`) }))} />
          {add.error !== null && <ProblemNotice error={add.error} isWrite />}
          <Button type="submit" w="fit-content" loading={add.isPending}>
            {t('mail.add')}
          </Button>
        </Stack>
      </form>
    </section>
  );
}

/** Nobody is written to at night unless it cannot wait. */
function QuietHours() {
  const { t } = useTranslation('alerts');
  const [typed, setTyped] = useState<{ readonly from: string; readonly to: string }>();
  const found = api.useQuery('get', '/api/subscriptions/settings');
  const change = api.useMutation('patch', '/api/subscriptions/settings');
  const { error } = change;
  const { from, to } = typed ?? found.data?.quietHours ?? { from: '', to: '' };
  return (
    <section aria-labelledby="quiet">
      <Title order={2} id="quiet" mb="xs">
        {t('quiet')}
      </Title>
      <Text mb="xs">{t('quiet.explained')}</Text>
      <Loaded query={found}>
        {() => (
          <form
            onSubmit={(event) => {
              event.preventDefault();
              const timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
              change.mutate({ body: { timeZone, quietHours: from === '' || to === '' ? null : { from, to } } });
            }}
          >
            <Group align="flex-end">
              <TextInput
                type="time"
                label={t('quiet.from')}
                value={from}
                onChange={({ currentTarget }) => setTyped({ from: currentTarget.value, to })}
              />
              <TextInput
                type="time"
                label={t('quiet.to')}
                value={to}
                onChange={({ currentTarget }) => setTyped({ from, to: currentTarget.value })}
              />
              <Button type="submit" variant="default" loading={change.isPending}>
                {t('save')}
              </Button>
            </Group>
            {change.isSuccess && (
              <Text size="sm" role="status" mt="xs">
                {t('saved')}
              </Text>
            )}
            {error !== null && <ProblemNotice error={error} isWrite />}
          </form>
        )}
      </Loaded>
    </section>
  );
}

/** How alerts reach somebody who is not looking at them. */
export function Screen() {
  const { t } = useTranslation(['alerts', 'webhooks']);
  return (
    <Page title={t('settings')}>
      <Sound />
      <ByMail />
      <QuietHours />
      <Calendar />
      <Anchor component={Link} href="/alerts/webhooks">
        {t('webhooks:title')}
      </Anchor>
    </Page>
  );
}
