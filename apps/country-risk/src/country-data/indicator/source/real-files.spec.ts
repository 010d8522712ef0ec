import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readAs, refusalOf, SHARED_DATA } from '../../../../test/read-source.js';
import { zipOf } from '../../../../test/zip.js';
import type { ParsedEdition } from '../import-format.js';

/**
 * The publishers' real files are stored outside the repository. Without them these tests do nothing, and damaged-files.spec.ts still covers
 * the importers.
 */
const hasSharedData = existsSync(SHARED_DATA);
const realFile = (title: string, check: () => Promise<void>): void => {
  test(title, async () => {
    if (hasSharedData) await check();
  });
};

const valueOf = ({ values }: ParsedEdition, country: string, indicator: string, region: string | null = null) =>
  values.find((value) => value.country === country && value.indicator === indicator && value.region === region);
const countOf = ({ values }: ParsedEdition, indicator: string): number => values.filter((value) => value.indicator === indicator).length;
const countBy = <T>(all: readonly T[], keyOf: (one: T) => unknown): Record<string, number> =>
  all.reduce<Record<string, number>>((counts, one) => ({ ...counts, [String(keyOf(one))]: (counts[String(keyOf(one))] ?? 0) + 1 }), {});
const TREATIES = ['un_18-12-a', 'un_4-4', 'un_4-9', 'un_4-11', 'un_4-8', 'un_5-2', 'un_5-5'];

const hdr = (): Promise<ParsedEdition> =>
  readAs('undp-hdr', 'undp_hdr/HDR23-24_Composite_indices_complete_time_series.csv', { edition: 'HDR 2023/24' });
const populations = async (): Promise<Map<string, number>> =>
  new Map((await hdr()).values.flatMap(({ indicator, country, value }) => (indicator === 'population' ? [[country, Number(value)]] : [])));

realFile('INFORM Risk 2025: 191 countries, one value not available', async () => {
  const read = await readAs('inform-risk', 'inform_risk/inform_risk_2025_v070.xlsx');
  expect(read).toMatchObject({ edition: '2025 2nd edition v0.7.0', rowsRead: 191, missing: 1 });
  expect(read.values).toHaveLength(572);
});

realFile('WGI: 32 100 rows of 214 economies, codes that are not ISO taken as what they mean, workbook and gzip alike', async () => {
  const given = { edition: '2024 update' };
  const [book, text] = [await readAs('wgi', 'wgi/wgidataset.xlsx', given), await readAs('wgi', 'wgi/wgidataset.csv.gz', given)];
  for (const read of [book, text]) {
    expect(read).toMatchObject({ rowsRead: 32_100, leftOut: { ANT: 150 } });
    expect(read.values).toHaveLength(213 * 3);
    for (const country of ['AD', 'XK', 'RO', 'TL', 'PS', 'CD']) expect(valueOf(read, country, 'wgi-rule-of-law')).toBeDefined();
  }
  expect(valueOf(text, 'AF', 'wgi-control-of-corruption')).toMatchObject({ value: 13.6792449951172, referenceEnd: '2023-12-31' });
  // The workbook's numbers have full precision, and the CSV dump's have 15 digits.
  const near = (read: ParsedEdition): unknown[] => read.values.map((value) => ({ ...value, value: Number(value.value).toFixed(6) }));
  expect(near(book)).toEqual(near(text));
});

realFile('HDR 2023/24 in Windows-1252: 195 countries and 11 aggregates, 2 without HDI, 29 without GII', async () => {
  const read = await hdr();
  expect(read.rowsRead).toBe(206);
  expect(Object.keys(read.leftOut)).toHaveLength(11);
  const newest = read.values.filter(({ referenceEnd }) => referenceEnd === '2022-12-31');
  expect(countOf({ ...read, values: newest }, 'human-development-index')).toBe(195 - 2);
  expect(countOf({ ...read, values: newest }, 'gender-inequality-index')).toBe(195 - 29);
  expect(countOf(read, 'population')).toBe(195);
  expect(valueOf(read, 'AF', 'human-development-index')).toMatchObject({ value: 0.462 });
  expect(valueOf(read, 'AF', 'gender-inequality-index')).toMatchObject({ value: 0.665 });
  expect(valueOf(read, 'AF', 'population')).toMatchObject({ value: 41_128_771 });
});

realFile('TIP tiers: 3 208 rows, of 193 countries 186 in the last report; 2014 as its README counts it', async () => {
  const read = await readAs('us-tip', 'tip_report/tip_tiers_orig.csv', { edition: 'TIP Report 2015' });
  expect(read).toMatchObject({ rowsRead: 3_208, missing: 957 });
  expect(countBy(read.values, ({ value }) => value)).toEqual({ '1': 30, '2': 89, '2 Watch List': 44, '3': 23 });
  expect(valueOf(read, 'XK', 'tip-tier')).toMatchObject({ referencePeriod: '12 months to 2015-03-31', referenceEnd: '2015-03-31' });
  const lines = readFileSync(join(SHARED_DATA, 'tip_report/tip_tiers_orig.csv'), 'utf8').split('\n');
  const of2014 = lines.filter((line, index) => index === 0 || line.includes(',2014,')).join('\n');
  const report = await readAs('us-tip', Buffer.from(of2014), { edition: 'TIP Report 2014' });
  expect(countBy(report.values, ({ value }) => value)).toEqual({ '1': 30, '2': 86, '2 Watch List': 43, '3': 23 });
  expect(report.missing).toBe(7);
});

realFile('UCDP country-years: 616 rows, the kinds of violence summed, Israel counting for the Palestinian territories too', async () => {
  const read = await readAs('ucdp-country-years', 'ucdp/ucdp_ged_country_year_2019_2023.csv', { edition: 'GED 24.1' }, await populations());
  expect(read.rowsRead).toBe(616);
  expect(countOf(read, 'ucdp-deaths')).toBe(87 + 1);
  expect(valueOf(read, 'MX', 'ucdp-deaths')).toMatchObject({ value: 13_877, referenceEnd: '2023-12-31' });
  expect(valueOf(read, 'UA', 'ucdp-deaths')).toMatchObject({ value: 70_915 });
  expect([valueOf(read, 'IL', 'ucdp-deaths')?.value, valueOf(read, 'PS', 'ucdp-deaths')?.value]).toEqual([23_423, 23_423]);
  // Austria's last row is for 2020. No zero is invented for later years.
  expect(valueOf(read, 'AT', 'ucdp-deaths')).toMatchObject({ value: 4, referenceEnd: '2020-12-31' });
  expect(valueOf(read, 'MX', 'ucdp-deaths-per-million')?.value).toBeCloseTo(13_877 / 127.504125, 3);
});

realFile('UCDP events: 3 194 of two countries; a region has its own and every one that is not located', async () => {
  const read = await readAs('ucdp-events', 'ucdp/ged191.csv', { edition: 'GED 19.1' }, await populations());
  expect(read.rowsRead).toBe(3_194);
  expect(valueOf(read, 'MM', 'ucdp-deaths')).toMatchObject({ value: 112, referenceEnd: '2018-12-31' });
  expect(valueOf(read, 'BD', 'ucdp-deaths')).toMatchObject({ value: 26 });
  const inMyanmar = (region: string): unknown => valueOf(read, 'MM', 'ucdp-deaths', region)?.value;
  expect([inMyanmar('MM-17'), inMyanmar('MM-16'), inMyanmar('MM-13'), inMyanmar('MM-06')]).toEqual([41 + 66, 3 + 66, 1 + 66, 66]);
  const inBangladesh = (region: string): unknown => valueOf(read, 'BD', 'ucdp-deaths', region)?.value;
  expect([inBangladesh('BD-B'), inBangladesh('BD-C'), inBangladesh('BD-A')]).toEqual([6 + 9, 5 + 9, 9]);
});

realFile('the HXL-tagged copy of the same events: 601 of Bangladesh, the tags no row of data', async () => {
  const [tagged, whole] = [
    await readAs('ucdp-events', 'ucdp/conflict_data_BGD.csv', { edition: 'GED 19.1' }),
    await readAs('ucdp-events', 'ucdp/ged191.csv', { edition: 'GED 19.1' }),
  ];
  expect(tagged.rowsRead).toBe(601);
  expect(tagged.values).toEqual(whole.values.filter(({ country }) => country === 'BD'));
});

realFile('UNHCR figures: 2 973 rows of 213 origins, three of which are no country; per thousand inhabitants', async () => {
  const read = await readAs('unhcr-figures', 'unhcr/persons_of_concern.csv', { edition: '2010–2024' }, await populations());
  expect(read).toMatchObject({ rowsRead: 2_973, leftOut: { XXA: 15, TIB: 15, UNK: 15 }, missing: 16 });
  expect(read.values).toHaveLength(210 - 16);
  expect(read.notes[0]).toMatch(/^no population on file for AI, AW/);
  expect(valueOf(read, 'SY', 'displaced-per-thousand')?.value).toBeCloseTo(276.5848257, 6);
  expect(valueOf(read, 'UA', 'displaced-per-thousand')?.value).toBeCloseTo(130.0795665, 6);
});

realFile('UNHCR positions: 12, of which the unverified and the mere frameworks are only maybe', async () => {
  const read = await readAs('unhcr-positions', 'unhcr/unhcr_positions_on_returns.csv', {
    edition: 'list of 2026',
    asOf: '2026-10-01',
    wholeWorld: true,
  });
  expect(read.flags).toHaveLength(12);
  expect(read.lookedUp?.isOfWorld).toBe(true);
  expect(countBy(read.flags, ({ value }) => value)).toEqual({ yes: 6, unknown: 6 });
  expect(read.flags.find(({ country }) => country === 'AF')).toMatchObject({ flag: 'nonReturnAdvisory', value: 'yes', from: '2021-08-01' });
  expect(read.flags.filter(({ country }) => country === 'HT' || country === 'SY').map(({ value }) => value)).toEqual([
    'unknown',
    'unknown',
  ]);
});

realFile('treaties of March 2015: 196 States, parties as the README counts them, a signature is none', async () => {
  const files = TREATIES.map((name) => ({ name: `${name}.csv`, data: readFileSync(join(SHARED_DATA, `treaties/${name}.csv`)) }));
  const read = await readAs('un-treaties', zipOf(files), { edition: 'state of March 2015', asOf: '2015-03-14' });
  expect(read).toMatchObject({ rowsRead: 167 + 175 + 166 + 196 + 190 + 145 + 146, leftOut: { 'European Union': 1 } });
  expect(countBy(read.values, ({ value }) => value)).toEqual({ 0: 114, 1: 37, 2: 21, 3: 15, 4: 6, 5: 3 });
  const missing = (country: string): unknown => valueOf(read, country, 'missing-treaties')?.value;
  expect([missing('JP'), missing('SO'), missing('US'), missing('CD'), missing('CG')]).toEqual([1, 3, 2, 0, 1]);
  expect(valueOf(read, 'US', 'missing-treaties')?.edition).toBe('state of March 2015, not a party to crc, cedaw');
  // A State that appears in no table is unknown, never "not ratified".
  expect([missing('SS'), missing('XK'), missing('GU')]).toEqual([undefined, undefined, undefined]);
});

realFile('CETS 197: 48 parties', async () => {
  const read = await readAs('coe-cets-197', 'treaties/coe_cets197_parties.csv', { edition: 'list of 2026', asOf: '2026-10-01' });
  expect(countBy(read.values, ({ value }) => value)).toEqual({ yes: 48 });
});

realFile('GDACS: four green events of seven countries, which end what was said of them; one item that names no country', async () => {
  const given = { edition: 'feed of 2019-12-30', asOf: '2019-12-30' };
  const read = await readAs('gdacs', 'gdacs/gdacs-1.xml', given);
  expect(read.rowsRead).toBe(4);
  expect(read.flags.map(({ country, value }) => `${country} ${String(value)}`)).toEqual([
    'MU null',
    'ZA null',
    'BG null',
    'IQ null',
    'IR null',
    'TR null',
    'AU null',
  ]);
  expect(await readAs('gdacs', 'gdacs/gdacs-2.xml', given)).toMatchObject({ rowsRead: 1, flags: [], leftOut: { 'names no country': 1 } });
});

realFile('ReliefWeb: 1 000 disasters, 80 in progress, 3 reported by others, 917 over', async () => {
  const given = { edition: 'answer of August 2024', asOf: '2024-08-20', wholeWorld: true };
  const list = await readAs('reliefweb', 'reliefweb/v1-disasters-appname-vocabulary-preset-external-limit-1000.json', given);
  // This list does not name every country of a disaster. Hurricane Beryl names one island, so Grenada would look unaffected.
  expect(list.flags.filter(({ text }) => text.includes('Hurricane Beryl'))).toMatchObject([{ country: 'VC' }]);
  expect(list).toMatchObject({ rowsRead: 1_000, lacksCountries: true, lookedUp: { isOfWorld: false }, unplaced: { count: 1 } });
  // The pandemic has no country, so it is skipped and reported as skipped.
  expect(list.leftOut).toEqual({ 'names no country': 1 });
  expect(countBy(list.flags, ({ value }) => value)).toEqual({ yes: 73 + 7, unknown: 3 - 1, null: 813 + 104 });
  expect(list.flags.find(({ key }) => key === '52108')).toMatchObject({ country: 'TD', value: 'yes', from: '2024-08-31' });
  expect(list.flags.find(({ key }) => key === '51808')).toMatchObject({ country: 'TL', value: 'yes', from: '2024-08-20' });
  const then = { edition: 'answer of 2015', asOf: '2015-09-01', wholeWorld: true };
  for (const file of ['disasters-25466.json', 'disasters-25846.json']) {
    expect((await readAs('reliefweb', `reliefweb/${file}`, then)).flags).toHaveLength(1);
  }
  const tagged = await readAs('reliefweb', 'reliefweb/reliefweb-disasters-list.csv', then);
  expect(tagged.flags.map(({ country, key }) => `${country} ${key}`)).toEqual(['BF 25466', 'MK 25846']);
  expect(tagged.lookedUp?.isOfWorld).toBe(false);
});

realFile('travel advisories: 230, 237, 179 destinations, one or several countries each, parts of countries left out', async () => {
  const canada = await readAs('travel-ca', 'travel_advisories/canada_summary.csv', { edition: 'site', asOf: '2026-08-22' });
  expect(canada).toMatchObject({ rowsRead: 230, leftOut: { Azores: 1, 'Canary Islands': 1 } });
  expect([valueOf(canada, 'AF', 'travel-warning-ca')?.value, valueOf(canada, 'DZ', 'travel-warning-ca')?.value]).toEqual([3, 1]);
  expect(valueOf(canada, 'PS', 'travel-warning-ca')?.value).toBe(valueOf(canada, 'IL', 'travel-warning-ca')?.value);
  const unitedStates = await readAs('travel-us', 'travel_advisories/unitedstates_summary.csv', { edition: 'site', asOf: '2025-08-20' });
  expect(unitedStates).toMatchObject({ rowsRead: 237, missing: 27 });
  expect(valueOf(unitedStates, 'FM', 'travel-warning-us')?.value).toBe(1);
  const australia = await readAs('travel-au', 'travel_advisories/australia_summary.csv', { edition: 'site', asOf: '2025-08-20' });
  expect(australia).toMatchObject({ rowsRead: 179, leftOut: { 'No travel advice': 1 } });
  expect(valueOf(australia, 'KP', 'travel-warning-au')?.value).toBeDefined();
});

realFile('travel advisories in the publishers’ own forms: FIPS tags are not taken for ISO codes', async () => {
  const given = { edition: 'feed', asOf: '2026-10-08' };
  const feed = await readAs('travel-us', 'travel_advisories/api_samples/us_state_TAsTWs_sample.xml', given);
  expect(feed.values.map(({ country, value }) => `${country} ${String(value)}`)).toEqual([
    'SA 3',
    'KH 2',
    'IT 2',
    'MK 1',
    'CW 1',
    'GB 2',
    'SR 1',
  ]);
  const colombia = await readAs('travel-ca', 'travel_advisories/api_samples/ca_cta-cap-co_sample.json', given);
  expect(colombia.values).toMatchObject([{ country: 'CO', value: 1, referenceEnd: '2026-10-08' }]);
  const kenya = await readAs('travel-uk', 'travel_advisories/api_samples/uk_govuk_content_kenya_sample.json', given);
  expect(kenya.values).toMatchObject([{ country: 'KE', value: 'avoid-all-travel-to-parts' }]);
});

realFile('a source that is not updated is refused: a year old though it arrived today, or the same for everybody', async () => {
  const late = await refusalOf(readAs('travel-us', 'travel_advisories/unitedstates_summary.csv', { edition: 'site', asOf: '2026-08-21' }));
  expect(late[0]).toMatchObject({ rule: 'alive', detail: expect.stringContaining('2025-08-12, 374 days before') });
  const ireland = readFileSync(join(SHARED_DATA, 'travel_advisories/ireland_summary.csv'), 'utf8').replaceAll(
    'No summary found',
    'Do not travel',
  );
  const same = await refusalOf(readAs('travel-au', Buffer.from(ireland), { edition: 'site', asOf: '2026-08-22' }));
  expect(same.map(({ rule }) => rule)).toContain('alive');
});

realFile('WGI: ranks derived from the estimates of 2023 equal the published ones', async () => {
  const given = { edition: '2024 update' };
  const text = gunzipSync(readFileSync(join(SHARED_DATA, 'wgi/wgidataset.csv.gz'))).toString();
  const published = await readAs('wgi', Buffer.from(text), given);
  const derived = await readAs('wgi', Buffer.from(text.replace('pctrank', 'unused')), given);
  expect(countBy(derived.values, ({ origin }) => origin)).toEqual({ derived: 213 * 3 });
  const errors = derived.values.map(
    ({ country, indicator, value }) => Number(value) - Number(valueOf(published, country, indicator)?.value),
  );
  expect(Math.max(...errors.map(Math.abs))).toBeLessThan(0.0001);
});

realFile('GDACS: whole feeds in RSS and GeoJSON', async () => {
  const week = await readAs('gdacs', 'current/gdacs_rss_7d_2022-11-26.xml', { edition: 'feed', asOf: '2022-11-26', wholeWorld: true });
  expect(week).toMatchObject({ rowsRead: 315, leftOut: { 'Banda Sea': expect.any(Number) }, lookedUp: { isOfWorld: true } });
  const map = await readAs('gdacs', 'current/gdacs_2026-06-29.geojson', { edition: 'feed', asOf: '2026-06-29', wholeWorld: true });
  expect([map.rowsRead, map.leftOut]).toEqual([202, {}]);
  expect(map.flags.filter(({ value }) => value !== null).map(({ country }) => country)).toEqual(['PH', 'MG']);
});
