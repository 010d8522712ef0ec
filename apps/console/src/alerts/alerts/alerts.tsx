import { Button, Group, NativeSelect } from '@mantine/core';
import { SEVERITIES } from '@safeguard/vocabulary/alerts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { QueryErrors, Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { Page } from '../../shared/ui/page.js';
import { AlertCard } from './alert-card.js';
import { byCase } from './alerts-by-case.js';
import { NotReached } from './not-reached.js';
import { useOpenAlerts } from './open-alerts.js';
import { useAlertSound } from './sound.js';
import { mostSevereFirst } from './new-alerts.js';

const STATES = ['open', 'acknowledged', 'closed'] as const;

/** The user's alerts, grouped by case: the most severe first, then the newest. New alerts appear without reloading. */
export function Screen() {
  const { t } = useTranslation('alerts');
  const [state, setState] = useState<(typeof STATES)[number]>('open');
  const [minSeverity, setMinSeverity] = useState<(typeof SEVERITIES)[number]>('info');
  const alerts = api.useInfiniteQuery('get', '/api/alerts', { params: { query: { state: [state], minSeverity } } }, BY_CURSOR);
  const [first] = alerts.data?.pages ?? [];
  useAlertSound(minSeverity, state === 'open' ? first?.items : undefined, alerts.refetch);
  // Pages are ordered by time, so severe open alerts are fetched separately. Otherwise they could be hidden on a later page.
  const enabled = state === 'open' && minSeverity !== 'critical' && first?.nextCursor !== undefined;
  const severeQueries = [useOpenAlerts('critical', { enabled }), useOpenAlerts('high', { enabled })].filter(({ isEnabled }) => isEnabled);
  const topAlerts = mostSevereFirst([...severeQueries.flatMap(({ data }) => data?.items ?? []), ...(first?.items ?? [])]);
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
      <NotReached />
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
      <QueryErrors queries={severeQueries} />
      <Loaded query={alerts}>
        {({ pages }) => (
          <LongList
            label={t('menu')}
            // Each page is sorted separately, so that rows do not move when the next page loads.
            items={byCase([...topAlerts, ...pages.slice(1).flatMap((page) => mostSevereFirst(page.items))])}
            keyOf={({ key }) => key}
            rowHeight={(group) => 12 + 94 * group.alerts.length}
            more={alerts}
            empty={t('empty')}
          >
            {(group) => <AlertCard alerts={group.alerts} />}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
