import { Button, Group, NativeSelect } from '@mantine/core';
import { SEVERITIES } from '@safeguard/vocabulary/alerts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { Failed, Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { AlertCard } from './alert-card.js';
import type { Alert } from './alert-card.js';
import { useOpenAlerts } from './open-alerts.js';
import { useRing } from './sound.js';
import { gravestFirst } from './new-alerts.js';

const STATES = ['open', 'acknowledged', 'closed'] as const;

/** Each in the place where it comes first. */
const onceEach = (alerts: readonly Alert[]): Alert[] => [...new Map(alerts.map((alert) => [alert.alertId, alert])).values()];

/** What somebody has to know, the gravest first, then the newest; new ones come in by themselves. */
export function Screen() {
  const { t } = useTranslation('alerts');
  const [state, setState] = useState<(typeof STATES)[number]>('open');
  const [minSeverity, setMinSeverity] = useState<(typeof SEVERITIES)[number]>('info');
  const alerts = api.useInfiniteQuery('get', '/api/alerts', { params: { query: { state: [state], minSeverity } } }, BY_CURSOR);
  const [first] = alerts.data?.pages ?? [];
  useRing(minSeverity, state === 'open' ? first?.items : undefined, alerts.refetch);
  // Portions go by the hour: what is grave and still open must not wait in a later one.
  const enabled = state === 'open' && minSeverity !== 'critical' && first?.nextCursor !== undefined;
  const grave = [useOpenAlerts('critical', { enabled }), useOpenAlerts('high', { enabled })].filter(({ isEnabled }) => isEnabled);
  const ahead = gravestFirst([...grave.flatMap(({ data }) => data?.items ?? []), ...(first?.items ?? [])]);
  return (
    <Page
      title={t('menu')}
      actions={
        <Group gap="xs">
          <Button component={Link} href="/alerts/duty" variant="default">
            {t('duty')}
          </Button>
          <Button component={Link} href="/alerts/settings" variant="default">
            {t('settings')}
          </Button>
        </Group>
      }
    >
      <Group align="flex-end">
        <NativeSelect
          label={t('show')}
          value={state}
          onChange={({ currentTarget }) => setState(currentTarget.value as typeof state)}
          data={STATES.map((value) => ({ value, label: t(`show.${value}`) }))}
        />
        <NativeSelect
          label={t('severity')}
          value={minSeverity}
          onChange={({ currentTarget }) => setMinSeverity(currentTarget.value as typeof minSeverity)}
          data={SEVERITIES.map((value) => ({ value, label: t(`severity.${value}`) }))}
        />
      </Group>
      <Failed queries={grave} />
      <Loaded query={alerts}>
        {({ pages }) => (
          <LongList
            label={t('menu')}
            // Within a portion, so that nothing moves when the next one is fetched.
            items={onceEach([...ahead, ...pages.slice(1).flatMap((page) => gravestFirst(page.items))])}
            keyOf={(alert) => alert.alertId}
            rowHeight={96}
            more={alerts}
            empty={t('empty')}
          >
            {(alert) => <AlertCard alert={alert} />}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
