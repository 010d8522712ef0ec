import { Anchor, Group, Text, TextInput } from '@mantine/core';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { useMe } from '../../../shared/app/person.js';
import { useFormat } from '../../../shared/ui/format.js';
import { Loaded } from '../../../shared/ui/loading.js';
import { Caution, SideNote } from '../../../shared/ui/notes.js';
import { Page } from '../../../shared/ui/page.js';
import { CountryEvents } from '../../analyst/events.js';
import { FigureEntry } from '../../analyst/figure-entry.js';
import { RegionNote } from '../../analyst/region-note.js';
import { RegionOverrides } from '../../analyst/region-overrides.js';
import { Brief } from '../../information/brief.js';
import { Reports } from '../../information/reports.js';
import { CountryChecks } from '../../readiness/country-checks.js';
import { LevelBadge } from '../level.js';
import { Dimensions } from './dimensions.js';
import { Levels } from './levels.js';
import { Partners } from './partners.js';
import { ActiveWarnings, EventList, RegionList, RegionWarnings } from './recorded.js';
import { Section } from './section.js';
import './country.css';

type Profile = components['schemas']['CountryView'];

/** Says which file would tell the regions apart, where conflict alone makes the whole country extreme. */
function RegionalFileHint({ source, mayImport }: { readonly source: string; readonly mayImport: boolean }) {
  const { t } = useTranslation(['world', 'information']);
  return (
    <Caution>
      {t('information:regional-file')}{' '}
      {mayImport && (
        <Anchor component={Link} href={`/indicator-imports?source=${source}`} inherit underline="always">
          {t('information:regional-file.import')}
        </Anchor>
      )}
    </Caution>
  );
}

function Incidents({ incidents }: { readonly incidents: Profile['incidents'] }) {
  const { t } = useTranslation('world');
  const format = useFormat();
  if (incidents?.latestQuarter == null) return null;
  return (
    <Section id="incidents" title={t('incidents')}>
      <Text>{t('incidents.reported', { most: format.number(incidents.casesUpTo), quarter: format.quarter(incidents.latestQuarter) })}</Text>
    </Section>
  );
}

function Country({
  profile,
  asOf,
  setAsOf,
}: {
  readonly profile: Profile;
  readonly asOf: string;
  readonly setAsOf: (day: string) => void;
}) {
  const { t } = useTranslation(['world', 'information']);
  const format = useFormat();
  const { may } = useMe();
  const { country, level, changesOn, regionalSource } = profile;
  const isAnalyst = may('country-information.write');
  return (
    <>
      <Group gap="sm" style={{ rowGap: 4 }}>
        <LevelBadge level={level} />
        <SideNote>
          {t('read-on', { when: format.day(profile.asOf) })}
          {changesOn !== null && ` · ${t('changes-on', { when: format.day(changesOn) })}`}
        </SideNote>
        <ActiveWarnings profile={profile} />
      </Group>
      <Section id="dimensions" title={t('dimensions')}>
        <Dimensions dimensions={profile.dimensions} />
        {isAnalyst && <FigureEntry profile={profile} />}
      </Section>
      <Section id="brief" title={t('information:brief')}>
        <Brief country={country} mayWrite={isAnalyst} />
      </Section>
      <div className="cards country-parts">
        <Section id="events" title={t('events')}>
          {isAnalyst && asOf === '' ? <CountryEvents country={country} /> : <EventList entries={profile.flagEntries} />}
        </Section>
        {isAnalyst && (
          <Section id="checks" title={t('information:checks')}>
            <CountryChecks
              country={country}
              due={profile.awaitingAnalyst.checks}
              figures={profile.dimensions.flatMap(({ indicators }) => indicators)}
            />
          </Section>
        )}
        <Incidents incidents={profile.incidents} />
        <Section id="regions" title={t('information:regions.title')}>
          <RegionWarnings warnings={profile.regionWarnings} />
          {regionalSource !== undefined && <RegionalFileHint source={regionalSource} mayImport={isAnalyst} />}
          <RegionList profile={profile} />
          {isAnalyst && <RegionNote code={country} />}
          {isAnalyst && <RegionOverrides code={country} />}
        </Section>
        {may('partner.read-coverage') && (
          <Section id="partners" title={t('information:partners')}>
            <Partners code={country} />
          </Section>
        )}
        <Section id="reports" title={t('information:reports')}>
          <Reports country={country} mayWrite={isAnalyst} />
        </Section>
        <Section id="levels" title={t('levels')}>
          <Levels code={country} show={setAsOf} />
          <TextInput
            type="date"
            w="fit-content"
            label={t('as-of')}
            description={t('as-of.explained')}
            value={asOf}
            onChange={({ currentTarget }) => setAsOf(currentTarget.value)}
          />
        </Section>
      </div>
    </>
  );
}

/** Shows what is known about a destination. Analysts keep it current from here. */
export function Screen() {
  const format = useFormat();
  const { code = '' } = useParams();
  const [asOf, setAsOf] = useState('');
  const query = asOf === '' ? {} : { asOf };
  const found = api.useQuery('get', '/api/countries/{code}', { params: { path: { code }, query } }, { placeholderData: keepPreviousData });
  return (
    <Page title={found.data === undefined ? code : format.country(found.data.country)}>
      <Loaded query={found}>{(profile) => <Country key={profile.country} profile={profile} asOf={asOf} setAsOf={setAsOf} />}</Loaded>
    </Page>
  );
}
