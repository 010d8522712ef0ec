import { Anchor, Button, Group, List, NativeSelect, Paper, Stack, Text } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api, BY_CURSOR } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { useMe } from '../../../shared/app/person.js';
import { comma, useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { LongList } from '../../../shared/ui/long-list.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { Page } from '../../../shared/ui/page.js';
import { StatusBadge } from '../../../shared/ui/status-badge.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { NewPartner } from './new-partner.js';
import { statusOf } from './partner-status.js';

const Undeclared = lazy(() => import('../../../partners/directory/undeclared.js'));

type Partner = components['schemas']['PartnerViewDto'];

const STATUSES = ['invited', 'vetted', 'suspended'] as const;

/** Lists the destinations of planned returns where no partner offers support, to show where to recruit. */
function UnservedPlaces() {
  const { t } = useTranslation(['operator', 'terms']);
  const format = useFormat();
  const regionName = useRegionName();
  const { data } = api.useQuery('get', '/api/partners/wanted');
  if (data === undefined || data.items.length === 0) return null;
  return (
    <TitledSection id="wanted" title={t('wanted')}>
      <List>
        {data.items.map(({ country, region, services, waiting, earliest }) => (
          <List.Item key={`${country} ${region ?? ''}`}>
            {format.country(country)}
            {region !== null && ` (${regionName(region)})`}: {t('wanted.waiting', { count: waiting, when: format.day(earliest) })}{' '}
            <Text span size="sm" c="dimmed">
              {services.map((code) => t(`terms:${code}`)).join(comma())}
            </Text>
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}

function Row({ partner }: { readonly partner: Partner }) {
  const { partnerId, name, obstacles, gaps, vettedOnce, proposed, standsUntil, places } = partner;
  const { t } = useTranslation('operator');
  const format = useFormat();
  const open = obstacles.length + gaps.length;
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start">
        <Stack gap={2}>
          <Anchor component={Link} href={`/partners/${partnerId}`} fw={600}>
            {name}
          </Anchor>
          <SideNote>{[...new Set(places.map(({ country }) => format.country(country)))].join(comma())}</SideNote>
          <Text size="sm">
            {open > 0 && t('partner.open-points', { count: open })}
            {open === 0 && standsUntil !== null && t('partner.until', { when: format.day(standsUntil) })}
          </Text>
          {(vettedOnce || proposed !== null) && <Text size="sm">{t('proposed')}</Text>}
        </Stack>
        <StatusBadge tone={open === 0 ? 'success' : 'waiting'}>{t(`status.${statusOf(partner)}`)}</StatusBadge>
      </Group>
    </Paper>
  );
}

/** Lists the partners and the gaps in their vetting. */
export function Screen() {
  const { t } = useTranslation(['operator', 'funding']);
  const me = useMe();
  const [status, setStatus] = useState<(typeof STATUSES)[number] | ''>('');
  const [isAdding, setAdding] = useState(false);
  const query = status === '' ? {} : { status };
  const partners = api.useInfiniteQuery('get', '/api/partners', { params: { query } }, BY_CURSOR);
  return (
    <Page title={t('menu.partners')} actions={!isAdding && <Button onClick={() => setAdding(true)}>{t('partner.add')}</Button>}>
      {isAdding && <NewPartner onCancel={() => setAdding(false)} />}
      {me.may('funding.write') && (
        <Anchor component={Link} href="/who-pays" w="fit-content">
          {t('funding:menu')}
        </Anchor>
      )}
      <Suspense>
        <Undeclared />
      </Suspense>
      <UnservedPlaces />
      <NativeSelect
        w="fit-content"
        label={t('status')}
        value={status}
        data={[{ value: '', label: t('all') }, ...STATUSES.map((value) => ({ value, label: t(`status.${value}`) }))]}
        onChange={({ currentTarget }) => setStatus(currentTarget.value as typeof status)}
      />
      <Loaded query={partners}>
        {({ pages }) => (
          <LongList
            label={t('menu.partners')}
            items={pages.flatMap((page) => page.items)}
            keyOf={({ partnerId }) => partnerId}
            rowHeight={96}
            more={partners}
            empty={t('partners.none')}
          >
            {(partner) => <Row partner={partner} />}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
