import { COUNTRIES } from '@safeguard/contracts';
import { replaced, survivors, truncations, INVALID_DOCUMENTS } from '../../../../test/document-damages.js';
import type { Corruption } from '../../../../test/document-damages.js';
import { readAs } from '../../../../test/read-source.js';
import { csvOf } from '../../../../test/sample-files.js';
import { zipOf } from '../../../../test/zip.js';
import type { Given } from './read-period.js';

const given: Given = { edition: 'invented', asOf: '2026-10-01' };
const item = (event: number, country: string, level: string): string =>
  `<item><title>${level} alert ${String(event)}</title><gdacs:iscurrent>true</gdacs:iscurrent><gdacs:fromdate>Sun, 20 Sep 2026 12:00:00 GMT</gdacs:fromdate><gdacs:eventtype>FL</gdacs:eventtype><gdacs:alertlevel>${level}</gdacs:alertlevel><gdacs:eventid>${String(event)}</gdacs:eventid><gdacs:iso3></gdacs:iso3><gdacs:country>${country}</gdacs:country></item>`;
const GDACS = `<?xml version="1.0"?><rss xmlns:gdacs="http://www.gdacs.org"><channel><title>x</title>${item(1, 'Georgia', 'Red')}${item(2, 'Albania, Iran', 'Orange')}${item(3, 'Chad', 'Green')}</channel></rss>`;

test('GDACS: red is a crisis, orange a possible one and green none, and forty damaged feeds are rejected', async () => {
  const read = await readAs('gdacs', Buffer.from(GDACS), given);
  expect(read.flags.map(({ country, value, from }) => [country, value, from])).toEqual([
    ['GE', 'yes', '2026-09-20'],
    ['AL', 'unknown', '2026-09-20'],
    ['IR', 'unknown', '2026-09-20'],
    ['TD', null, null],
  ]);
  const spoils: Corruption[] = [
    ...['Purple', 'red', 'RED', '', 'Red Orange', '3'].map((level): Corruption => [
      'alertlevel>Red<',
      `alertlevel>${level}<`,
      'item[0], gdacs:alertlevel',
    ]),
    ...['yes', '1', '', 'maybe'].map((value): Corruption => ['iscurrent>true<', `iscurrent>${value}<`, 'item[0], gdacs:iscurrent']),
    ...['Sun, 31 Sep 2026', '2026', 'yesterday', '', '20/09/2026', 'Sun, 20 Sep 2036 12:00:00 GMT', 'Sun, 20 Foo 2026'].map(
      (day): Corruption => ['Sun, 20 Sep 2026 12:00:00 GMT', day, 'item[0], gdacs:fromdate'],
    ),
    ['eventid>1<', 'eventid><', 'item[0], gdacs:eventid'],
    ['eventtype>FL<', 'eventtype><', 'item[0], gdacs:eventtype'],
    ['<gdacs:eventid>1</gdacs:eventid>', '', 'item[0], gdacs:eventid'],
    ['<gdacs:fromdate>Sun, 20 Sep 2026 12:00:00 GMT</gdacs:fromdate>', '', 'item[0], gdacs:fromdate'],
    [item(2, 'Albania, Iran', 'Orange'), item(1, 'Georgia', 'Orange'), 'item[1], gdacs:eventtype'],
    ['<channel>', '<canal>', ''],
    ['</item>', '', ''],
    ['<rss', '<rdf', ''],
    ['<gdacs:country>', '<gdacs:country', ''],
  ];
  const variants = [
    ...INVALID_DOCUMENTS.map(([title, bytes]) => [title, bytes, ''] as const),
    ...truncations(GDACS),
    ...replaced(GDACS, spoils),
  ];
  expect(variants.length).toBeGreaterThanOrEqual(40);
  expect(await survivors('gdacs', variants, given)).toEqual([]);
});

const disaster = (id: number, iso3: string, status: string): object => ({
  id: String(id),
  fields: {
    id,
    name: `Disaster ${String(id)} - Aug 2026`,
    status,
    glide: `FL-2026-000001-${iso3.toUpperCase()}`,
    country: [{ iso3 }],
    date: { event: '2026-08-07T00:00:00+00:00' },
  },
});
const RELIEFWEB = JSON.stringify(
  { data: [disaster(1, 'bfa', 'ongoing'), disaster(2, 'mkd', 'alert'), disaster(3, 'tcd', 'past')] },
  null,
  1,
);

test('ReliefWeb: fifty damaged responses are rejected', async () => {
  const read = await readAs('reliefweb', Buffer.from(RELIEFWEB), given);
  expect(read.flags.map(({ country, value }) => [country, value])).toEqual([
    ['BF', 'yes'],
    ['MK', 'yes'],
    ['TD', null],
  ]);
  const spoils: Corruption[] = [
    ...['"qqq"', '"BF"', '"Burkina Faso"', '854', '"bfa?"'].map((code): Corruption => [
      '"iso3": "bfa"',
      `"iso3": ${code}`,
      'data[0], fields.country.*.iso3',
    ]),
    ...['"Ongoing"', '"over"', '""', 'null', '1', '["ongoing","past"]', '{}', 'true', '"ongoing,past"', '"unknown"', '"ONGOING"'].map(
      (status): Corruption => ['"status": "ongoing"', `"status": ${status}`, 'data[0], fields.status'],
    ),
    ...['"2026"', '"yesterday"', '20260807', '"2026-13-01"', '"2026-02-30T00:00:00Z"', '"2036-01-01"', '"1800-01-01"', 'true'].map(
      (day): Corruption => ['"event": "2026-08-07T00:00:00+00:00"', `"event": ${day}`, 'data[0], fields.date.event'],
    ),
    ...['""', 'null', '[]', '{}', JSON.stringify('9'.repeat(400))].map((id): Corruption => ['"id": "1"', `"id": ${id}`, 'data[0], id']),
    ['"id": "1"', '"key": "1"', 'data[0], id'],
    ['"data"', '"items"', ''],
    ['"data": [', '"data": [[', ''],
    ['{\n', '{,\n', 'row'],
    ['"status"', 'status', 'row'],
  ];
  const twice = RELIEFWEB.replace('"id": "2"', '"id": "1"').replace('"mkd"', '"bfa"');
  const variants = [
    ...INVALID_DOCUMENTS.map(([title, bytes]) => [title, bytes, ''] as const),
    ...truncations(RELIEFWEB),
    ...replaced(RELIEFWEB, spoils),
    ['an event twice', Buffer.from(twice), 'data[1], id'] as const,
  ];
  expect(variants.length).toBeGreaterThanOrEqual(50);
  expect(await survivors('reliefweb', variants, given)).toEqual([]);
});

const STATES = COUNTRIES.filter(([, , name]) => name !== 'Congo').slice(0, 150);
const TREATIES = ['un_18-12-a', 'un_4-4', 'un_4-9', 'un_4-11', 'un_4-8', 'un_5-2', 'un_5-5'];
const treaty = (change: (rows: string[][]) => void = () => undefined): Buffer => {
  const rows = STATES.map(([, , name], index) => [name, '12 Dec 2000', index % 3 === 0 ? '' : '21 Aug 2002 a']);
  change(rows);
  return Buffer.from(csvOf(['Participant', 'Signature', 'Ratification, Accession(a), Succession(d)'], rows));
};
const bundle = (changed: Readonly<Record<string, Buffer>> = {}, without: readonly string[] = []): Buffer =>
  zipOf(TREATIES.filter((name) => !without.includes(name)).map((name) => ({ name: `${name}.csv`, data: changed[name] ?? treaty() })));

test('treaties: a missing treaty or an unknown name rejects the archive, and is never read as "not ratified"', async () => {
  const read = await readAs('un-treaties', bundle(), given);
  expect(read.values).toHaveLength(150);
  const hit = (column: number, value: string) => (rows: string[][]) => {
    rows[6]![column] = value;
  };
  const dates = [
    '2002-08-21',
    '21.08.2002',
    'yes',
    '21 Aug',
    '21 Aug 2002 x',
    'Aug 2002',
    '21 Aug 02',
    '[21 Aug 2002]',
    '21 August 2002',
    '-',
  ];
  const names = [
    '',
    'Korea',
    'Atlantis',
    'Niger.',
    'TOTAL',
    'Serbia and Montenegro',
    'Guinea Bissau',
    'Dominica Republic',
    'Virgin Islands',
    'Macedonia',
  ];
  const variants: (readonly [string, Buffer, string])[] = [
    ...INVALID_DOCUMENTS.map(([title, bytes]) => [title, bytes, ''] as const),
    ...TREATIES.map((name) => [`without ${name}`, bundle({}, [name]), 'archive'] as const),
    ...dates.map((date) => [`bound on ${date}`, bundle({ 'un_4-9': treaty(hit(2, date)) }), 'un_4-9.csv, row 8, Ratification'] as const),
    ...names.map((name) => [`named ${name}`, bundle({ 'un_4-11': treaty(hit(0, name)) }), 'un_4-11.csv, row 8, Participant'] as const),
    ['one table alone', treaty(), 'file'],
    ['a table without its last column', bundle({ 'un_4-4': Buffer.from('Participant,Signature\nAlbania,1 Jan 2000') }), 'un_4-4.csv!1'],
    ['a table without its first column', bundle({ 'un_4-4': Buffer.from('Signature,Ratification\n,1 Jan 2000') }), 'un_4-4.csv!1'],
    ['an empty table', bundle({ 'un_4-4': Buffer.from(' ') }), 'un_4-4.csv'],
    [
      'a table cut short',
      bundle({ 'un_4-4': treaty((rows) => rows.splice(20)), 'un_5-5': treaty((rows) => rows.splice(5)) }),
      'un_5-5.csv, row',
    ],
    ['columns under each other’s names', bundle({ 'un_4-4': treaty((rows) => rows.forEach((row) => row.reverse())) }), 'un_4-4.csv, row'],
    ['a row shifted', bundle({ 'un_4-4': treaty((rows) => rows[3]!.unshift('')) }), 'un_4-4.csv, row 5'],
    ['a table twice', zipOf([...TREATIES, 'x/un_4-4'].map((name) => ({ name: `${name}.csv`, data: treaty() }))), 'archive'],
    ['a table of another encoding', bundle({ 'un_4-8': Buffer.concat([treaty(), Buffer.from([0x0a, 0xc3, 0x28])]) }), 'row 152'],
    ['damaged', bundle().fill(0, 200, 400), ''],
    ['cut', bundle().subarray(0, -100), 'file'],
  ];
  expect(variants.length).toBeGreaterThanOrEqual(50);
  expect(await survivors('un-treaties', variants, given)).toEqual([]);
});
