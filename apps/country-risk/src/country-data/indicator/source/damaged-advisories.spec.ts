import { NO_COUNTRIES, replaced, survivors, truncations, INVALID_DOCUMENTS } from '../../../../test/document-damages.js';
import type { Corruption, Variant } from '../../../../test/document-damages.js';
import { readAs } from '../../../../test/read-source.js';
import type { Given } from './read-period.js';

const given: Given = { edition: 'invented', asOf: '2026-10-01' };
const AT_LEAST = 50;
/** Builds one corruption for each value, replacing `from` in the sample. */
const replacements = (from: string, write: (value: string) => string, values: readonly string[], names: string): Corruption[] =>
  values.map((value) => [from, write(value), names]);
const wholes: readonly Variant[] = INVALID_DOCUMENTS.map(([title, bytes]) => [title, bytes, '']);
const read = async (source: string, text: string) =>
  (await readAs(source, Buffer.from(text), given)).values.map(({ country, value }) => [country, value]);

/** JSON values that are not a valid advisory level. */
const NO_LEVELS = ['"Avoid"', 'null', '""', '4', '-1', '0.5', '1e9', '"3,5"', 'true', '{}', '[[1]]', '"avoid all travel"', '"?"', '[null]'];
const NO_NAMES = [...NO_COUNTRIES.map((name) => `"${name}"`), '""', 'null', '7', '{}', '[]', 'true', '"ky"', '"Kenya, Atlantis"'];
const BROKEN: readonly Corruption[] = [
  ['{', '{,', ''],
  ['":', '"', ''],
  ['}', '', ''],
  ['"', '', ''],
];

/** Dates the entry after the file's declared day. */
const LATER = 'updated';

test('a GOV.UK country page takes the worst status, or none for an empty list, and fifty damaged pages are rejected', async () => {
  const page = (statuses: string): string =>
    `{"details":{"country":{"name":"Kenya"},"alert_status":${statuses},"updated_at":"x"},"updated_at":"2026-09-07T10:23:50Z"}`;
  expect(await read('travel-uk', page('[]'))).toEqual([['KE', 'none']]);
  const worst = '["avoid_all_but_essential_travel_to_parts","avoid_all_travel_to_whole_country"]';
  expect(await read('travel-uk', page(worst))).toEqual([['KE', 'avoid-all-travel-to-whole-country']]);
  const statuses = ['["avoid"]', 'null', '"none"', '{"a":"b"}', '[["x"]]', '1', '["avoid_all_travel_to_parts","?"]', '[1]', '[""]', '[null]', 'false', '["Avoid_all_travel_to_parts"]', '["avoid_all_travel_to_part"]']; // prettier-ignore
  const spoils: Corruption[] = [
    ...replacements(worst, (value) => value, statuses, 'details.alert_status'),
    ...replacements('"Kenya"', (value) => value, NO_NAMES, 'details.country.name'),
    ['"alert_status"', '"alertStatus"', ''],
    ['"country"', '"land"', ''],
    ['"details"', '"detail"', ''],
    ['{"details"', '[{"details"', ''],
    ...BROKEN,
  ];
  const variants = [...wholes, ...truncations(page(worst)), ...replaced(page(worst), spoils)];
  expect(variants.length).toBeGreaterThanOrEqual(AT_LEAST);
  expect(await survivors('travel-uk', variants, given)).toEqual([]);
});

test("rejects fifty damaged variants each of Canada's list and page", async () => {
  const list = JSON.stringify({
    data: {
      KE: { 'country-iso': 'KE', 'country-eng': 'Kenya', 'advisory-state': 1, 'date-published': { date: '2026-09-20 10:00:00' } },
      GE: { 'country-iso': 'GE', 'country-eng': 'Georgia', 'advisory-state': 3, 'date-published': { date: '2026-09-21 10:00:00' } },
    },
  });
  expect(await read('travel-ca', list)).toEqual([
    ['KE', 1],
    ['GE', 3],
  ]);
  const page = JSON.stringify({
    metadata: { generated: { date: '2026-09-20 15:00:18' } },
    data: { 'country-iso': 'KE', 'advisory-state': 1, eng: { name: 'Kenya' } },
  });
  expect(await read('travel-ca', page)).toEqual([['KE', 1]]);
  for (const text of [list, page]) {
    const spoils: Corruption[] = [
      ...replacements('"advisory-state":1', (value) => `"advisory-state":${value}`, NO_LEVELS, 'advisory-state'),
      ...replacements('"country-iso":"KE"', (value) => `"country-iso":${value}`, NO_NAMES.filter((name) => !['""', 'null', '{}', '[]'].includes(name)), 'country-iso'), // prettier-ignore
      ...replacements('2026-09-20', (value) => value, ['2026-13-20', '20.09.2026', 'yesterday', '2026'], 'date'),
      ['2026-09-20', '2036-09-20', LATER],
      ['"advisory-state"', '"state"', ''],
      ['"data"', '"items"', ''],
      ...BROKEN,
    ];
    const variants = [...wholes, ...truncations(text), ...replaced(text, spoils)];
    expect(variants.length).toBeGreaterThanOrEqual(AT_LEAST);
    expect(await survivors('travel-ca', variants, given)).toEqual([]);
  }
});

test('rejects fifty damaged variants of the United States feed', async () => {
  const item = (code: string, title: string, day: string): string =>
    `<item><title>${title}</title><link>https://travel.state.gov/destination.${code}.html</link><pubDate>${day}</pubDate></item>`;
  const feed = `<?xml version="1.0"?><rss version="2.0"><channel><title>x</title>${item('sau', 'Saudi Arabia - Level 3: Reconsider Travel', 'Tue, 15 Sep 2026')}${item('geo', 'Georgia - Level 1: Exercise Normal Precautions', 'Wed, 16 Sep 2026')}</channel></rss>`;
  expect(await read('travel-us', feed)).toEqual([
    ['SA', 3],
    ['GE', 1],
  ]);
  const levels = ['Level 3', 'Level 5: Reconsider Travel', 'Level 3: reconsider travel', 'Level 0: Reconsider Travel', 'Reconsider Travel', 'Level 3 Reconsider Travel', 'Level III: Reconsider Travel', '', '?', 'Level 3: Do Not Travel', 'Level 33: Reconsider Travel', 'Level 3: Reconsider', 'Level 4: Reconsider Travel', 'Level 3:Reconsider Travel', 'Other Level', 'level 3', 'Do Not Travel']; // prettier-ignore
  const codes = ['qqq', 'wld', 'eur', 'zzz', 'xxa'];
  const days = ['Tue, 31 Sep 2026', 'yesterday', '2026', '15/09/2026', 'Tue, 15 Foo 2026'];
  const spoils: Corruption[] = [
    ...replacements('Level 3: Reconsider Travel', (value) => value, levels, 'item[0], title'),
    ...replacements('destination.sau.html', (value) => `destination.${value}.html`, codes, 'item[0], link'),
    ...replacements('Tue, 15 Sep 2026', (value) => value, days, 'item[0], pubDate'),
    ['Tue, 15 Sep 2026', 'Tue, 15 Sep 2036', LATER],
    ['<title>Saudi Arabia - Level 3: Reconsider Travel</title>', '', 'item[0], title'],
    ['<channel>', '<canal>', ''],
    ['</item>', '', ''],
    ['<rss', '<rdf', ''],
    ['<link>', '<link', ''],
  ];
  const variants = [...wholes, ...truncations(feed), ...replaced(feed, spoils)];
  expect(variants.length).toBeGreaterThanOrEqual(AT_LEAST);
  expect(await survivors('travel-us', variants, given)).toEqual([]);
});
