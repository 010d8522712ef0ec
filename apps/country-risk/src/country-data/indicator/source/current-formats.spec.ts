import { COUNTRIES } from '@safeguard/contracts';
import { MAIN, sheets } from '../../../../test/inform-sheets.js';
import { readAs, readSheetsAs, refusalOf } from '../../../../test/read-source.js';
import { csvOf } from '../../../../test/sample-files.js';
import { zipOf } from '../../../../test/zip.js';
import type { ParsedEdition } from '../import-format.js';

const edition = { edition: '2026 update' };
const csv = (...lines: string[]) => Buffer.from(lines.join('\n'));

describe('World Bank estimates', () => {
  // 201 economies in rising order, so the rank of the nth is n / 2. The scores are deliberately much milder than the ranks.
  const ECONOMIES = COUNTRIES.slice(0, 201);
  const rowsOf = (dimension: string, year = '2025') =>
    ECONOMIES.map(([, code], index) => [code, year, dimension, ((index - 100) / 40).toFixed(3), String(30 + index / 4)]);
  const HEADER = ['code', 'year', 'indicator', 'estimate', 'score'];
  const ALL = ['pv', 'rl', 'cc'].flatMap((dimension) => rowsOf(dimension));
  const read = (rows: string[][], header = HEADER) => readAs('wgi', Buffer.from(csvOf(header, rows)), edition);
  const ranksOf = ({ values }: ParsedEdition) => values.filter((one) => one.indicator === 'wgi-rule-of-law').map(({ value }) => value);
  const RANKS = ECONOMIES.map((_, index) => index / 2);

  test('estimates are converted to percentile ranks within their own year, and labelled as derived', async () => {
    const earlier = rowsOf('rl', '2024').map((row) => row.with(3, '-2.9'));
    const result = await read([...earlier, ...ALL]);
    expect(ranksOf(result)).toEqual(RANKS);
    expect(result.values[0]).toMatchObject({ origin: 'derived', edition: '2026 update; rank derived from the estimates, not published' });
  });

  test('equal estimates share the higher rank', async () => {
    const tied = ALL.map((row) => (row[3] === '-2.500' ? row.with(3, '-2.475') : row));
    expect(ranksOf(await read(tied)).slice(0, 3)).toEqual([0.5, 0.5, 1]);
  });

  test('the score is never read as a rank or as an estimate', async () => {
    expect(await refusalOf(read(ALL, HEADER.with(3, 'other')))).toMatchObject([{ detail: expect.stringContaining('Governance estimate') }]);
    const [swapped] = await refusalOf(read(ALL, ['code', 'year', 'indicator', 'score', 'estimate']));
    expect(swapped).toEqual({ pointer: 'row 2, estimate', rule: 'value', detail: '"30" must be an estimate from -5 to 5' });
  });

  test('a file with only some economies is rejected, because its ranks would be wrong', async () => {
    const [problem] = await refusalOf(read(ALL.slice(0, -30)));
    expect(problem?.detail).toMatch(/wgi-control-of-corruption has 171 estimates for 2025.*all economies/);
  });

  test('a misspelt indicator is refused, because dropping its row would shift every rank', async () => {
    const problems = await refusalOf(read(ALL.with(3, ALL[3]!.with(2, 'PV'))));
    expect(problems).toMatchObject([{ pointer: 'row 5, indicator', detail: '"PV" must be one of va, pv, ge, rq, rl, cc' }]);
  });

  function workbookOf(names: string[], padding = ''): Buffer {
    const header = [
      'Economy (code)',
      'Year',
      'Governance dimension',
      'Governance estimate (approx. -2.5 to +2.5)',
      'Governance score (0-100)',
    ];
    const cell = (text: string) => `<c t="inlineStr"><is><t>${text}</t></is></c>`;
    const row = (cells: string[]) => `<row>${cells.map(cell).join('')}${'<c/>'.repeat(11)}${cell(`source data${padding}`)}</row>`;
    const files = {
      'xl/workbook.xml': `<workbook><sheets>${names.map((name) => `<sheet name="${name}" id="${name}"/>`).join('')}</sheets></workbook>`,
      'xl/_rels/workbook.xml.rels': `<r>${names.map((name) => `<Relationship Id="${name}" Type="worksheet" Target="${name}.xml"/>`).join('')}</r>`,
      ...Object.fromEntries(
        names.map((name) => [`xl/${name}.xml`, `<w><sheetData>${[header, ...rowsOf(name)].map(row).join('')}</sheetData></w>`]),
      ),
    };
    return zipOf(Object.entries(files).map(([name, text]) => ({ name, data: Buffer.from(text) })));
  }

  test('the six-sheet workbook is read, even when its source data exceed the usual size limit', async () => {
    const result = await readAs('wgi', workbookOf(['va', 'pv', 'ge', 'rq', 'rl', 'cc'], 'x'.repeat(22_000)), edition);
    expect(result.values).toHaveLength(3 * 201);
    expect(ranksOf(result)).toEqual(RANKS);
  });

  test('a workbook that lacks one of the three sheets is refused', async () => {
    expect(await refusalOf(readAs('wgi', workbookOf(['pv', 'cc']), edition))).toMatchObject([{ detail: expect.stringContaining('rl') }]);
  });
});

describe('GDACS', () => {
  const given = { edition: 'feed', asOf: '2026-10-01' };
  const flagsOf = ({ flags }: ParsedEdition) => flags.map(({ country, value }) => `${country} ${String(value)}`);
  const item = (id: number, level: string, country: string, iso3 = '') =>
    `<item><title>${level} ${String(id)}</title><gdacs:fromdate>Sun, 27 Sep 2026 12:00:00 GMT</gdacs:fromdate><gdacs:eventtype>EQ</gdacs:eventtype><gdacs:alertlevel>${level}</gdacs:alertlevel><gdacs:eventid>${String(id)}</gdacs:eventid><gdacs:iso3>${iso3}</gdacs:iso3><gdacs:country>${country}</gdacs:country></item>`;

  test('an unknown place is reported to the analyst, and the rest of the feed is imported', async () => {
    const items = [
      item(1, 'Red', 'Banda Sea'),
      item(2, 'Orange', 'Crete, Greece'),
      item(3, 'Red', 'Congo', 'COD'),
      item(4, 'Green', 'Kuril Islands'),
      item(5, 'Red', 'Moldova, Republic of'),
    ];
    const result = await readAs('gdacs', Buffer.from(`<rss><channel>${items.join('')}</channel></rss>`), given);
    expect(flagsOf(result)).toEqual(['GR unknown', 'CD yes', 'MD yes']);
    expect(result.unplaced?.names).toEqual([
      'Red 1 (unknown place: Banda Sea)',
      'Orange 2 (unknown place: Crete)',
      'Red 3 (unknown place: Congo)',
    ]);
    expect(result.leftOut).toMatchObject({ 'Kuril Islands': 1 });
  });

  test('GeoJSON yields one event for each centroid, however detailed its outlines are', async () => {
    const event = { name: 'Flood', eventtype: 'FL', alertlevel: 'Red', country: 'Moldova, Romania', fromdate: '27 Sep 2026 06:19:38' };
    const outline = { type: 'Polygon', coordinates: [Array.from({ length: 150_000 }, () => [28.5, -4.7e-7])] };
    const features = [
      { geometry: { type: 'Point', coordinates: [28, 47] }, properties: { ...event, eventid: '7', Class: 'Point_Centroid' } },
      { geometry: outline, properties: { ...event, Class: 'Poly_Affected' } },
    ];
    const result = await readAs('gdacs', Buffer.from(JSON.stringify({ type: 'FeatureCollection', features })), given);
    expect(flagsOf(result)).toEqual(['MD yes', 'RO yes']);
    expect(result).toMatchObject({ rowsRead: 1, lookedUp: { changedAt: '2026-09-27T06:19:38.000Z' } });
    expect(result.flags[0]).toMatchObject({ key: 'FL 7', from: '2026-09-27' });
  });
});

test("INFORM's mid-year workbook has its own title and a row of units", async () => {
  const [header = [], ...rows] = sheets.get(MAIN) ?? [];
  const midYear = new Map([...sheets].filter(([name]) => name !== MAIN));
  midYear.set('INFORM Risk Mid 2025 (a-z)', [[], header, header.map((_, index) => (index < 2 ? '(a-z)' : '(0-10)')), ...rows]);
  midYear.set('About', [['31 August 2025 v 0.7.1'], ['Mid 2025']]);
  const result = await readSheetsAs('inform-risk', midYear);
  expect(result).toMatchObject({ edition: 'Mid 2025 v0.7.1', rowsRead: 191 });
  expect(result.values[0]?.referenceEnd).toBe('2025-08-31');
});

test('Gleditsch-Ward 970 to 973 are Kiribati, Nauru, Tonga and Tuvalu', async () => {
  const file = csv('country_id,year,type_of_violence,best_deaths', ...[970, 971, 972, 973].map((code) => `${String(code)},2025,1,0`));
  const { values } = await readAs('ucdp-country-years', file, edition);
  expect(values.filter(({ indicator }) => indicator === 'ucdp-deaths').map(({ country }) => country)).toEqual(['KI', 'NR', 'TO', 'TV']);
});

test("displacement counts UNHCR's other people in need of protection, and says when a file lacks them", async () => {
  const header = 'Year,Country of Origin ISO,Refugees,Asylum-seekers';
  const whole = await readAs(
    'unhcr-figures',
    csv(`${header},Other people in need of international protection`, '2025,VEN,10000,20000,600000'),
    edition,
  );
  expect(whole).toMatchObject({ values: [{ country: 'VE', value: 63, origin: 'derived' }], notes: [] });
  const older = await readAs('unhcr-figures', csv(header, '2025,VEN,10000,20000'), edition);
  expect(older).toMatchObject({ values: [{ value: 3 }], notes: [expect.stringContaining('no column "Other people in need')] });
});

const byCountry = ({ values }: ParsedEdition) => Object.fromEntries(values.map(({ country, value }) => [country, value]));

describe('travel advisories', () => {
  const given = { edition: 'today', asOf: '2026-11-20' };
  const CHINA = 'Mainland China, Hong Kong & Macau - See Summaries';
  const ENTRIES = [
    [`${CHINA} - Level 2: Exercise Increased Caution`, 'destination.chn'],
    [`${CHINA} - Level 1: Exercise Normal Precautions`, 'hong-kong-travel-advisory1'],
    [`${CHINA} - Level 3: Reconsider Travel`, 'macau-travel-advisory1'],
    [CHINA, 'summaries'],
    ['Gaza - Level 4: Do Not Travel', 'Gaza'],
    ['West Bank - Level 3: Reconsider Travel', 'west-bank'],
    ['Kingdom of Denmark - Level 2: Exercise Increased Caution', 'denmark-travel-advisory'],
    ['Saba and Sint Eustatius - Level 1: Exercise Normal Precautions', 'destination.xqx'],
  ].map(([Title = '', page = '']) => ({
    Title,
    Link: `https://state.example/${page}.html`,
    Category: ['CH'],
    Updated: '2026-11-12T19:00:00-05:00',
  }));
  const items = ENTRIES.map(
    ({ Title, Link }) =>
      `<item><title>${Title.replace('&', '&amp;')}</title><link>${Link}</link><pubDate>Thu, 12 Nov 2026</pubDate></item>`,
  );

  test.each([
    ['RSS', `<rss><channel>${items.join('')}</channel></rss>`],
    ['JSON', JSON.stringify(ENTRIES)],
  ])('of the United States as %s: the link decides where pages share a title', async (_, file) => {
    expect(byCountry(await readAs('travel-us', Buffer.from(file), given))).toEqual({ CN: 2, HK: 1, MO: 3, PS: 4, DK: 2, BQ: 1 });
  });

  test('in the UK advisories, "Congo" means the Republic of the Congo', async () => {
    const pages = ['Congo', 'Democratic Republic of the Congo'].map((name, index) => ({
      details: { country: { name }, alert_status: index === 0 ? [] : ['avoid_all_travel_to_parts'] },
      updated_at: '2026-11-12T10:00:00Z',
    }));
    expect(byCountry(await readAs('travel-uk', Buffer.from(JSON.stringify(pages)), given))).toEqual({
      CG: 'none',
      CD: 'avoid-all-travel-to-parts',
    });
  });
});

describe('trafficking tiers pasted as the report lists them', () => {
  const read = (text: string | Buffer, edition = 'Report 2026') => readAs('us-tip', Buffer.from(text), { edition });
  const LINES =
    'Tier Placements\n\nTIER 1\nBAHAMAS, THE\nKOREA, SOUTH\n\nTIER 2\nMICRONESIA\n58\nTIER 2\nWATCH LIST\nCONGO, REPUBLIC OF THE*\nTIER 3\n' +
    'CHINA (PRC)\nSUDAN\nSOUTH SUDAN\nSPECIAL CASE\nHAITI\n* Downgraded from the tier that it had last year';

  test.each([
    ['one country a line', LINES],
    ['saved by Windows', Buffer.from(`\ufeff${LINES.replaceAll('\n', '\r\n')}`, 'utf16le')],
    [
      'one tier a line',
      'Tier 1: The Bahamas, Korea, South\nTier 2: Micronesia\nTier 2 Watch List (1): Congo, Republic of the\n' +
        'Tier 3: China, People’s Republic of, Sudan, and South Sudan.\nSpecial Cases:\n- Haiti',
    ],
  ])('%s', async (_, text) => {
    const result = await read(text);
    expect(byCountry(result)).toEqual({ BS: '1', KR: '1', FM: '2', CG: '2 Watch List', CN: '3', SD: '3', SS: '3', HT: 'Special Case' });
    expect(result.values[0]?.referenceEnd).toBe('2026-03-31');
    expect(result.notes).toEqual(['Tier 1: 2 · Tier 2: 1 · Tier 2 Watch List: 1 · Tier 3: 3 · Special Case: 1']);
  });

  test.each([
    ['Tier 1\nPeru\nTier 3\nCongo', 'Report 2026', { pointer: 'row 4', rule: 'country' }],
    ['Tier 1\nPeru\nTier 4\nMali', 'Report 2026', { pointer: 'row 3', rule: 'country' }],
    ['Tier 1\nPeru Chile', 'Report 2026', { pointer: 'row 2', rule: 'country' }],
    ['Mali\nTier 2\nPeru', 'Report 2026', { pointer: 'row 1', rule: 'country' }],
    ['Tier 1\nPeru\nTier 3\nPeru', 'Report 2026', { pointer: 'row 4', rule: 'duplicate' }],
    ['Tier 1\nPeru', 'the newest', { pointer: 'edition' }],
  ])('refuses %j of %s', async (text, edition, problem) => {
    expect(await refusalOf(read(text, edition))).toMatchObject([problem]);
  });
});
