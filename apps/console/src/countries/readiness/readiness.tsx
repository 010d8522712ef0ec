import { Button, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation, useSearch } from 'wouter';
import { api } from '../../shared/api/client.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { Page } from '../../shared/ui/page.js';
import { HeldValues } from '../analyst/held-values.js';
import { AwaitingSecond } from '../analyst/second-analyst.js';
import { ChecksForm } from './checks-form.js';
import { DestinationList } from './destination-list.js';
import { dueChecks } from './due-checks.js';
import { Editions } from './editions.js';
import { ExpiryOutlook } from './outlook.js';
import { RenewalForm } from './renewal-form.js';

/** Lists what each destination lacks. With `?check=MD,RO`, shows the checks form for those countries, and with `?renew` all due checks. */
export function Screen() {
  const { t } = useTranslation(['readiness', 'analyst', 'terms', 'world']);
  const format = useFormat();
  const [, navigate] = useLocation();
  const search = new URLSearchParams(useSearch());
  const wanted = search.get('check')?.split(',') ?? [];
  const [recorded, setRecorded] = useState<readonly string[]>([]);
  const [waitingId, setWaitingId] = useState<string | null>(null);
  const found = api.useQuery('get', '/api/readiness');
  const chosen = found.data?.destinations.filter(({ country }) => wanted.includes(country)) ?? [];
  const due = dueChecks(found.data?.destinations ?? []);
  const done = (countries: readonly string[], waitingImportId: string | null = null): void => {
    setWaitingId(waitingImportId);
    setRecorded(countries);
    navigate('/readiness');
  };
  if (chosen.length > 0)
    return (
      <Page key="form" title={t('record')}>
        <ChecksForm destinations={chosen} onDone={done} onCancel={() => navigate('/readiness')} />
      </Page>
    );
  if (search.has('renew') && due.length > 0)
    return (
      <Page key="renewal" title={t('renew')}>
        <RenewalForm due={due} onDone={done} onCancel={() => navigate('/readiness')} />
      </Page>
    );
  return (
    <Page key="list" title={t('analyst:menu.readiness')}>
      <Text>{t('intro')}</Text>
      {recorded.length > 0 && <Confirmation>{t('recorded', { countries: recorded.map(format.country).join(comma()) })}</Confirmation>}
      {waitingId !== null && <HeldValues importId={waitingId} />}
      {due.length > 0 && (
        <Button component={Link} href="/readiness?renew" w="fit-content">
          {t('renew')} ({format.number(due.length)})
        </Button>
      )}
      <AwaitingSecond />
      <Loaded query={found}>
        {({ destinations, editions, outlook, asOf }) => (
          <DestinationList destinations={destinations}>
            <ExpiryOutlook outlook={outlook} destinations={destinations} today={asOf} />
            <Editions editions={editions} />
          </DestinationList>
        )}
      </Loaded>
    </Page>
  );
}
