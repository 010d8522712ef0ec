import { Anchor, Button, Group, List, Switch, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { optionsOf } from '../../shared/form/fields.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { Calendar } from './calendar.js';
import { chooseSound, hasSound, playSound } from './sound.js';

const SEVERITIES = ['info', 'warning', 'high', 'critical'] as const;
const DIGESTS = ['immediate', 'hourly', 'daily'] as const;

/** This setting applies only to this browser. */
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
        if (checked) playSound();
      }}
    />
  );
}

function ByMail() {
  const { t } = useTranslation('alerts');
  const found = api.useQuery('get', '/api/subscriptions');
  const remove = api.useMutation('delete', '/api/subscriptions/{id}');
  return (
    <TitledSection id="mail" title={t('mail')}>
      <Loaded query={found}>
        {({ items }) => (
          <List mb="xs" spacing="xs">
            {items
              .filter(({ channel }) => channel === 'email')
              .map(({ subscriptionId, address, minSeverity, digest, isDefault, isRefused }) => (
                <List.Item key={subscriptionId}>
                  {address} · {isDefault ? t('mail.default') : `${t('severity')}: ${t(`severity.${minSeverity}`)}`} ·{' '}
                  {t(`digest.${digest}`)}{' '}
                  <Button
                    size="compact-xs"
                    variant="default"
                    loading={remove.isPending}
                    aria-label={`${t('mail.stop')}: ${address ?? ''}`}
                    onClick={() => remove.mutate({ params: { path: { id: subscriptionId } } })}
                  >
                    {t('mail.stop')}
                  </Button>
                  {isRefused && (
                    <Text size="sm" fw={600}>
                      {t('mail.refused')}
                    </Text>
                  )}
                </List.Item>
              ))}
          </List>
        )}
      </Loaded>
      <ApiForm
        path="/api/subscriptions"
        fixed={{ channel: 'email' }}
        submit={t('mail.add')}
        fields={[
          { name: 'address', kind: 'email', label: t('mail.address'), max: 254 },
          {
            name: 'minSeverity',
            kind: 'select',
            label: t('mail.minSeverity'),
            initial: 'high',
            options: optionsOf(SEVERITIES, (value) => t(`severity.${value}`)),
          },
          {
            name: 'digest',
            kind: 'select',
            label: t('mail.digest'),
            initial: 'immediate',
            options: optionsOf(DIGESTS, (value) => t(`digest.${value}`)),
          },
        ]}
      />
    </TitledSection>
  );
}

/** During quiet hours, only urgent alerts are sent. */
function QuietHours() {
  const { t } = useTranslation('alerts');
  const found = api.useQuery('get', '/api/subscriptions/settings');
  const change = api.useMutation('patch', '/api/subscriptions/settings');
  const { error } = change;
  const [{ from, to }, setTyped, clearDraft] = useDraft('quiet hours', found.data?.quietHours ?? { from: '', to: '' });
  return (
    <TitledSection id="quiet" title={t('quiet')}>
      <Text mb="xs">{t('quiet.explained')}</Text>
      <Loaded query={found}>
        {() => (
          <CheckedForm
            error={error}
            onSubmit={() => {
              const timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
              change.mutate({ body: { timeZone, quietHours: from === '' || to === '' ? null : { from, to } } }, { onSuccess: clearDraft });
            }}
          >
            <Group align="flex-end">
              <TextInput
                type="time"
                label={t('quiet.from')}
                value={from}
                error={fieldError(error, '#/quietHours/from')}
                onChange={({ currentTarget }) => setTyped({ from: currentTarget.value, to })}
              />
              <TextInput
                type="time"
                label={t('quiet.to')}
                value={to}
                error={fieldError(error, '#/quietHours/to')}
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
          </CheckedForm>
        )}
      </Loaded>
    </TitledSection>
  );
}

/** Configures how alerts reach a user who is away from the console. */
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
