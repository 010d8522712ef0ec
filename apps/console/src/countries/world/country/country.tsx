import { Accordion, Group, List, Stack, Text, TextInput, Title } from '@mantine/core';
import { keepPreviousData } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useParams } from 'wouter';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { useMe } from '../../../shared/app/person.js';
import { useFacts } from '../../../shared/facts/facts.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { Page } from '../../../shared/ui/page.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { isFlag } from '../flags.js';
import { LevelBadge } from '../level.js';
import { Indicators } from './indicators.js';
import { Levels } from './levels.js';

/** For analysts only. */
const RegionNote = lazy(async () => ({ default: (await import('../../analyst/region-note.js')).RegionNote }));
const RegionOverrides = lazy(async () => ({ default: (await import('../../analyst/region-overrides.js')).RegionOverrides }));

type Profile = components['schemas']['CountryView'];

function Dimensions({ dimensions }: { readonly dimensions: Profile['dimensions'] }) {
  const { t } = useTranslation('world');
  const { nameOf } = useFacts();
  return (
    <section aria-labelledby="dimensions">
      <Title order={2} id="dimensions" mb="xs">
        {t('dimensions')}
      </Title>
      <Accordion variant="separated" order={3} multiple>
        {dimensions.map(({ code, level, indicators }) => (
          <Accordion.Item key={code} value={code}>
            <Accordion.Control>
              <Group justify="space-between" me="sm">
                <Text fw={600}>{nameOf(code)}</Text>
                <LevelBadge level={level} />
              </Group>
            </Accordion.Control>
            <Accordion.Panel>
              {indicators.length === 0 ? (
                <Text c="dimmed">{t('no-indicator')}</Text>
              ) : (
                <Indicators label={nameOf(code)} indicators={indicators} />
              )}
            </Accordion.Panel>
          </Accordion.Item>
        ))}
      </Accordion>
    </section>
  );
}

/** What happens there now: conflict, disaster, advice against returns. */
function Events({ entries: all }: { readonly entries: Profile['flagEntries'] }) {
  // A no says that nothing happens.
  const entries = all.filter(({ value }) => value !== 'no');
  const { t } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const regionName = useRegionName();
  return (
    <section aria-labelledby="events">
      <Title order={2} id="events" mb="xs">
        {t('events')}
      </Title>
      {entries.length === 0 && <Text c="dimmed">{t('events.none')}</Text>}
      <List>
        {entries.map(({ flag, region, value, source, from, until }) => (
          <List.Item key={`${flag} ${region ?? ''} ${from} ${source}`}>
            {isFlag(flag) && (value === 'yes' ? t(`terms:flag.${flag}`) : t('perhaps', { what: t(`terms:flag.${flag}`) }))}
            {region !== null && ` (${regionName(region)})`} · {format.day(from)}
            {until !== null && ` – ${format.day(until)}`} · <span lang="en">{source}</span>
          </List.Item>
        ))}
      </List>
    </section>
  );
}

function Incidents({ incidents }: { readonly incidents: Profile['incidents'] }) {
  const { t } = useTranslation('world');
  const format = useFormat();
  if (incidents?.latestQuarter == null) return null;
  return (
    <section aria-labelledby="incidents">
      <Title order={2} id="incidents" mb="xs">
        {t('incidents')}
      </Title>
      <Text>{t('incidents.reported', { most: format.number(incidents.casesUpTo), quarter: format.quarter(incidents.latestQuarter) })}</Text>
    </section>
  );
}

function Judgements({ judgements }: { readonly judgements: Profile['regionOverrides'] }) {
  const { nameOf } = useFacts();
  const { t } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const regionName = useRegionName();
  if (judgements.length === 0) return null;
  return (
    <section aria-labelledby="regions">
      <Title order={2} id="regions" mb="xs">
        {t('regions')}
      </Title>
      <List>
        {judgements.map(({ region, dimension, level, source, from }) => (
          <List.Item key={`${region} ${dimension} ${from}`}>
            {regionName(region)} · {nameOf(dimension)} · {t(`terms:level.${level}`)} · {format.day(from)} · <span lang="en">{source}</span>
          </List.Item>
        ))}
      </List>
    </section>
  );
}

/** Everything behind the level of a destination, today or as it stood on a day. */
export function Screen() {
  const { t } = useTranslation(['world', 'terms']);
  const format = useFormat();
  const { code = '' } = useParams();
  const { roles } = useMe();
  const [asOf, setAsOf] = useState('');
  const query = asOf === '' ? {} : { asOf };
  const found = api.useQuery('get', '/api/countries/{code}', { params: { path: { code }, query } }, { placeholderData: keepPreviousData });
  return (
    <Page title={found.data === undefined ? code : format.country(found.data.country)}>
      <Loaded query={found}>
        {({ country, level, asOf: readOn, changesOn, dimensions, flagEntries, regionOverrides, regionWarnings, incidents }) => (
          <Stack gap="lg">
            <Group>
              <LevelBadge level={level} />
              <Text size="sm">{t('read-on', { when: format.day(readOn) })}</Text>
              {changesOn !== null && <Text size="sm">{t('changes-on', { when: format.day(changesOn) })}</Text>}
            </Group>
            <TextInput
              type="date"
              w="fit-content"
              label={t('as-of')}
              description={t('as-of.explained')}
              value={asOf}
              onChange={({ currentTarget }) => setAsOf(currentTarget.value)}
            />
            <Events entries={flagEntries} />
            <Incidents incidents={incidents} />
            <Dimensions dimensions={dimensions} />
            <Judgements judgements={regionOverrides} />
            <Levels code={country} show={setAsOf} />
            {roles.includes('analyst') && (
              <Suspense>
                <RegionNote code={country} warnings={regionWarnings} />
                <RegionOverrides code={country} />
              </Suspense>
            )}
          </Stack>
        )}
      </Loaded>
    </Page>
  );
}
