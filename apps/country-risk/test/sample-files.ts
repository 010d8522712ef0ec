import { COUNTRIES } from '@safeguard/contracts';
import type { Given } from '../src/country-data/indicator/source/read-period.js';

/** A table in a publisher's format with invented figures, and the role of each column. */
export interface SampleTable {
  readonly source: string;
  readonly given: Pick<Given, 'edition' | 'asOf'>;
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly country: string;
  /** The columns that are read as numbers. */
  readonly numbers: readonly string[];
  /** Columns of the publisher's classes. */
  readonly classes: readonly string[];
  readonly years: readonly string[];
  /** Cells that are read as missing. */
  readonly missing: readonly string[];
  /** Whether a row may occur twice, because values are summed or the worst counts. */
  readonly repeatable?: boolean;
  readonly mayNameNoCountry?: boolean;
  /** Matches the titles of damages that are acceptable spellings in a hand-typed table. */
  readonly everyday?: RegExp;
}

// "Congo" is omitted, because it could mean either of two countries.
const STATES = COUNTRIES.filter(([, , name]) => name !== 'Congo').slice(0, 60);
/** Enough countries for the publishers whose editions must cover the whole world. */
const WORLD = COUNTRIES.slice(0, 170);
const sample = (table: SampleTable): SampleTable => table;
const rank = (index: number): string => String((index * 7) % 100);

/** A sample for every source that is published as a text table. */
export const SAMPLE_TABLES: readonly SampleTable[] = [
  sample({
    source: 'wgi',
    given: { edition: 'invented' },
    header: ['code', 'countryname', 'year', 'indicator', 'pctrank', 'pctranklower', 'pctrankupper'],
    rows: WORLD.flatMap(([, alpha3, name], index) =>
      ['2023', '2024'].flatMap((year) => ['pv', 'rl', 'cc'].map((code) => [alpha3, name, year, code, rank(index), '0', '100'])),
    ),
    country: 'code',
    numbers: ['pctrank'],
    classes: [],
    years: ['year'],
    missing: ['..'],
  }),
  sample({
    source: 'undp-hdr',
    given: { edition: 'invented' },
    header: ['iso3', 'country', 'hdi_2024', 'gii_2024', 'pop_total_2024'],
    rows: WORLD.map(([, alpha3, name], index) => [alpha3, name, `0.${String(100 + index)}`, '0.3', `${String(index + 1)}.5`]),
    country: 'iso3',
    numbers: ['hdi_2024', 'gii_2024', 'pop_total_2024'],
    classes: [],
    years: [],
    missing: [''],
  }),
  sample({
    source: 'us-tip',
    given: { edition: 'invented' },
    header: ['countryname', 'iso3', 'year', 'tier'],
    rows: STATES.map(([, alpha3, name], index) => [name, alpha3, '2025', ['Tier 1', 'Tier 2    ', 'Watchlist', 'Tier 3'][index % 4] ?? '']),
    country: 'iso3',
    numbers: [],
    classes: ['tier'],
    years: ['year'],
    missing: ['NA', ''],
  }),
  sample({
    source: 'ucdp-country-years',
    given: { edition: 'invented' },
    header: ['country', 'country_id', 'year', 'type_of_violence', 'best_deaths'],
    rows: [700, 615, 540, 371, 305, 373, 771, 211, 434].flatMap((id) =>
      ['1', '2', '3'].map((kind) => ['A', String(id), '2024', kind, '12']),
    ),
    country: 'country_id',
    numbers: ['best_deaths'],
    classes: [],
    years: ['year'],
    missing: [],
    repeatable: true,
  }),
  sample({
    source: 'ucdp-events',
    given: { edition: 'invented' },
    header: ['id', 'year', 'country', 'country_id', 'adm_1', 'where_prec', 'best'],
    rows: Array.from({ length: 30 }, (_, index) => [String(1000 + index), '2024', 'Myanmar (Burma)', '775', 'Shan State', '2', '3']),
    country: 'country_id',
    numbers: ['best'],
    classes: [],
    years: ['year'],
    missing: [],
    repeatable: true,
  }),
  sample({
    source: 'unhcr-figures',
    given: { edition: 'invented' },
    header: ['Year', 'Country of Origin', 'Country of Origin ISO', 'Refugees', 'Asylum-seekers', 'IDPs'],
    rows: STATES.map(([, alpha3, name], index) => ['2024', name, alpha3, String(index * 10), '5', '0']),
    country: 'Country of Origin ISO',
    numbers: ['Refugees', 'Asylum-seekers'],
    classes: [],
    years: ['Year'],
    missing: ['-'],
    repeatable: true,
  }),
  sample({
    source: 'unhcr-positions',
    given: { edition: 'invented', asOf: '2026-10-01' },
    header: ['iso3', 'document_type', 'title', 'document_date', 'verification'],
    rows: STATES.slice(0, 30).map(([, alpha3, name]) => [alpha3, 'position_on_returns', `Position on ${name}`, '2024-03', 'verified']),
    country: 'iso3',
    numbers: [],
    classes: ['document_type', 'verification'],
    years: ['document_date'],
    missing: [],
  }),
  sample({
    source: 'coe-cets-197',
    given: { edition: 'invented', asOf: '2026-10-01' },
    header: ['iso2', 'name_en', 'party_status'],
    rows: STATES.slice(0, 40).map(([alpha2, , name]) => [alpha2, name, 'party']),
    country: 'iso2',
    numbers: [],
    classes: ['party_status'],
    years: [],
    missing: [],
  }),
  sample({
    source: 'travel-ca',
    given: { edition: 'invented', asOf: '2026-10-01' },
    header: ['destination', 'risk_level', 'last_updated'],
    rows: STATES.map(([, , name], index) => [
      name,
      ['Take normal security precautions', 'Exercise a high degree of caution', 'Avoid all travel'][index % 3] ?? '',
      '2026-09-20T10:00:00',
    ]),
    country: 'destination',
    numbers: [],
    classes: ['risk_level'],
    years: [],
    missing: [],
    repeatable: true,
  }),
  sample({
    source: 'travel-us',
    given: { edition: 'invented', asOf: '2026-10-01' },
    header: ['destination', 'risk_level', 'last_updated_advisory'],
    rows: STATES.map(([, , name], index) => [
      name,
      ['Level 1: Exercise Normal Precautions', 'Level 3: Reconsider Travel', 'Level 4: Do Not Travel'][index % 3] ?? '',
      '2026-09-20T00:00:00',
    ]),
    country: 'destination',
    numbers: [],
    classes: ['risk_level'],
    years: [],
    missing: ['', 'Other'],
    repeatable: true,
  }),
  sample({
    source: 'travel-au',
    given: { edition: 'invented', asOf: '2026-10-01' },
    header: ['destination', 'risk_level', 'last_updated'],
    rows: STATES.map(([, , name], index) => [
      name,
      ['Do not travel', 'Exercise normal safety precautions'][index % 2] ?? '',
      '2026-09-20T12:00:00Z',
    ]),
    country: 'destination',
    numbers: [],
    classes: ['risk_level'],
    years: [],
    missing: [''],
    repeatable: true,
  }),
  sample({
    source: 'reliefweb',
    given: { edition: 'invented', asOf: '2026-10-01' },
    header: ['id', 'name', 'status', 'glide', 'country-iso3', 'date-event'],
    rows: STATES.slice(0, 40).map(([, alpha3, name], index) => [
      String(50_000 + index),
      `${name.split(',')[0] ?? ''}: Floods - Aug 2026`,
      ['ongoing', 'alert', 'past'][index % 3] ?? '',
      `FL-2026-000${String(index)}-${alpha3}`,
      alpha3.toLowerCase(),
      index % 3 === 2 ? '' : '2026-08-03T00:00:00+00:00',
    ]),
    country: 'country-iso3',
    numbers: [],
    classes: ['status'],
    years: [],
    missing: [],
    mayNameNoCountry: true,
  }),
  sample({
    source: 'analyst-table',
    everyday: /header once more|(note|total) below|has another name|value is "(1,234|１２)"|is "(D E|31\/12\/2024)"/,
    given: {},
    header: ['country', 'region', 'indicator', 'value', 'publisher', 'edition', 'reference_period', 'reference_end', 'licence', 'source'],
    rows: STATES.map(([alpha2], index) => [
      alpha2,
      '',
      'wgi-rule-of-law',
      rank(index),
      'invented',
      'invented',
      '2024',
      '2024-12-31',
      'none: invented',
      'invented',
    ]),
    country: 'country',
    numbers: ['value'],
    classes: ['indicator'],
    years: ['reference_end'],
    missing: [],
  }),
];

const quoted = (cell: string): string => (/[",\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
export const csvOf = (header: readonly string[], rows: readonly (readonly string[])[]): string =>
  [header, ...rows].map((row) => row.map(quoted).join(',')).join('\n');
