import { Alert, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useSearch } from 'wouter';
import { api } from '../../shared/api/client.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { HeldValues } from '../analyst/held-values.js';
import { AwaitingSecond } from '../analyst/second-analyst.js';
import { ChecksForm } from './checks-form.js';
import { DestinationList } from './destination-list.js';
import { Editions } from './editions.js';
import { ExpiryOutlook } from './outlook.js';

/** Lists what each destination lacks. With `?check=MD,RO`, shows the checks form for those countries. */
export function Screen() {
  const { t } = useTranslation(['readiness', 'analyst', 'terms', 'world']);
  const format = useFormat();
  const [, navigate] = useLocation();
  const wanted = new URLSearchParams(useSearch()).get('check')?.split(',') ?? [];
  const [recorded, setRecorded] = useState<readonly string[]>([]);
  const [waitingId, setWaitingId] = useState<string | null>(null);
  const found = api.useQuery('get', '/api/readiness');
  const chosen = found.data?.destinations.filter(({ country }) => wanted.includes(country)) ?? [];
  const done = (countries: readonly string[], waitingImportId: string | null): void => {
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
  return (
    <Page key="list" title={t('analyst:menu.readiness')}>
      <Text>{t('intro')}</Text>
      {recorded.length > 0 && (
        <Alert color="green" role="status">
          {t('recorded', { countries: recorded.map(format.country).join(comma()) })}
        </Alert>
      )}
      {waitingId !== null && <HeldValues importId={waitingId} />}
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
