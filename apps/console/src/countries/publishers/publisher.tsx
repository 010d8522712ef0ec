import { Button, Group, SimpleGrid, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { arrow, comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { CountryRemarks } from '../world/country-remarks.js';
import { CountryEffects } from './country-effects.js';
import { PendingDecision, Withdrawal } from './decision.js';
import { LevelBands } from './level-bands.js';
import { StatusBadge } from './status-badge.js';

/** Shows everything that the first analyst entered, for the second analyst to check. */
function Settings({ of }: { readonly of: components['schemas']['PublisherPreviewView'] }) {
  const { t } = useTranslation(['publishers', 'terms']);
  const format = useFormat();
  const decided = of.names.map(({ name, country }) => arrow(name, country === null ? t('names.leave-out') : format.country(country)));
  const periods = [...new Set(of.countries.map(({ referenceEnd }) => referenceEnd))].sort().reverse();
  const entries = [
    [t('publisher'), of.publisher],
    [t('edition'), [...new Set(of.countries.map(({ edition }) => edition))].join(comma())],
    [t('period-end'), periods.map((day) => format.day(day)).join(comma())],
    [t('licence'), of.licence],
    [t('address'), of.address],
    [t('layout.valueColumn'), of.valueColumn],
    [t('layout.yearColumn'), of.yearColumn ?? ''],
    [t('layout.filterValue'), of.filters.map(({ title, value }) => `${title}: ${value}`).join(' · ')],
    [t('dimension'), t(`terms:${of.dimension as 'D1'}`)],
    [t('direction'), t(`direction.${of.direction}`)],
    [t('scale'), t('scale.range', { min: format.number(of.scale.min), max: format.number(of.scale.max) })],
    [t('stale'), format.number(of.staleAfterMonths)],
  ].filter(([, value]) => value !== '');
  return (
    <Stack component="section" aria-labelledby="settings">
      <Title order={2} id="settings">
        {t('settings')}
      </Title>
      <SimpleGrid component="dl" cols={{ base: 1, xs: 2, md: 3 }} verticalSpacing="xs" m={0}>
        {entries.map(([label, value]) => (
          <div key={label}>
            <Text component="dt" size="sm" c="dimmed">
              {label}
            </Text>
            <Text component="dd">
              <bdi>{value}</bdi>
            </Text>
          </div>
        ))}
      </SimpleGrid>
      <LevelBands direction={of.direction} thresholds={of.thresholds} />
      {decided.length > 0 && <Text size="sm">{t('names.decided', { names: decided.join(' · ') })}</Text>}
    </Stack>
  );
}

/** Shows an added publisher with its pending decision, its settings, and its effect on each country. */
export function Screen() {
  const { t } = useTranslation(['publishers', 'terms']);
  const { publisherId = '' } = useParams();
  const found = api.useQuery('get', '/api/publishers/{publisherId}', { params: { path: { publisherId } } });
  const newEdition = found.data?.status === 'active' && (
    <Button component={Link} href={`/publishers/${publisherId}/edition`} variant={found.data.isWithdrawalAsked ? 'default' : 'filled'}>
      {t('edition.add')}
    </Button>
  );
  return (
    <Page title={found.data?.title ?? t('publisher')} actions={newEdition}>
      <Loaded query={found}>
        {(publisher) => (
          <Stack gap="lg" style={{ overflowWrap: 'break-word' }}>
            <Group role="status">
              <StatusBadge of={publisher} />
              {publisher.status === 'withdrawn' && <Text>{t('withdraw.reason-given', { reason: publisher.withdrawalReason })}</Text>}
            </Group>
            <CountryRemarks remarks={publisher.remarks} />
            <PendingDecision key={publisher.status} publisher={publisher} />
            <Settings of={publisher} />
            {publisher.countries.length > 0 && (
              <CountryEffects countries={publisher.countries} dimension={t(`terms:${publisher.dimension as 'D1'}`)} />
            )}
            {publisher.status !== 'withdrawn' && !publisher.isWithdrawalAsked && <Withdrawal publisher={publisher} />}
          </Stack>
        )}
      </Loaded>
    </Page>
  );
}
