import { gzipSync } from 'node:zlib';
import { csvOf } from './sample-files.js';
import type { SampleTable } from './sample-files.js';
import { zipOf } from './zip.js';

export interface Damage {
  readonly title: string;
  readonly bytes: () => Buffer;
  /** The spreadsheet row and column that the refusal must name. */
  readonly names?: { readonly row?: number; readonly column?: string };
}

/** The index of the data row that is damaged. */
const DAMAGED_INDEX = 7;
const DAMAGED_ROW = DAMAGED_INDEX + 2;
type Table = { header: string[]; rows: string[][] };

function changed(sample: SampleTable, change: (table: Table) => void): Buffer {
  const table = { header: [...sample.header], rows: sample.rows.map((row) => [...row]) };
  change(table);
  return Buffer.from(csvOf(table.header, table.rows));
}

const columnsRead = ({ country, numbers, classes, years }: SampleTable): string[] => [
  ...new Set([country, ...numbers, ...classes, ...years]),
];
const put = (sample: SampleTable, column: string, value: string) => (): Buffer =>
  changed(sample, ({ header, rows }) => {
    rows[DAMAGED_INDEX]![header.indexOf(column)] = value;
  });

/** Texts that are not a valid number for any publisher. */
const NO_NUMBERS = [
  'abc',
  'NaN',
  'Infinity',
  '1,234',
  '12 345',
  '1e5',
  '0x10',
  '1.2.3',
  '=1+1',
  '<5',
  'O.5',
  '-3',
  '99999999999999',
  '１２',
  '#REF!',
  '½',
];
const NO_CLASSES = ['tier 9', 'Level 5', '?', 'YES!', '#N/A', '0.5x'];
const NO_YEARS = ['20', '2203', 'abcd', '1850', '2024.5', '31/12/2024', '2024-02-30', 'last year'];
const NO_COUNTRIES = ['', 'QQ', 'ZZZ', 'Atlantis', 'Congo', '-1', '9999', 'world', 'D E', 'DEUX', 'ÄÖÜ'];

function byBytes(sample: SampleTable): Damage[] {
  const good = Buffer.from(csvOf(sample.header, sample.rows));
  const header = Buffer.from(sample.header.join(','));
  const damaged = (title: string, bytes: () => Buffer, names?: Damage['names']): Damage => ({
    title,
    bytes,
    ...(names === undefined ? {} : { names }),
  });
  return [
    damaged('nothing', () => Buffer.alloc(0)),
    damaged('a byte order mark and nothing else', () => Buffer.from([0xef, 0xbb, 0xbf])),
    damaged('blank lines', () => Buffer.from('\n'.repeat(100))),
    damaged('truncated in the header', () => header.subarray(0, Math.floor(header.length / 2))),
    damaged('a header and nothing else', () => header),
    damaged('truncated in a row', () => good.subarray(0, good.lastIndexOf(44)), { row: sample.rows.length + 1 }),
    damaged('an open quotation mark', () => changed(sample, ({ rows }) => (rows[DAMAGED_INDEX]![0] = 'x')).fill('"', 0, 1)),
    damaged('a quotation mark in the middle', () => Buffer.concat([good, Buffer.from('\nab"c,"d"e')])),
    damaged('noise', () => Buffer.from(Array.from({ length: 4_096 }, (_, index) => (index * 7919 + 131) % 256))),
    damaged('a page instead of a table', () => Buffer.from('<!DOCTYPE html><html><body>Access denied</body></html>')),
    damaged('a page of the old kind', () => Buffer.from('<html><body><p>Moved</body></html>')),
    damaged('a PDF', () => Buffer.from('%PDF-1.7\n%âãÏÓ\n1 0 obj\n')),
    damaged('an error in JSON', () => Buffer.from('{"error":{"code":403}}')),
    damaged('a workbook of the old form', () => Buffer.concat([Buffer.from([0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1]), good])),
    damaged('a truncated gzip', () => gzipSync(good).subarray(0, -20)),
    damaged('a gzip of a gzip', () => gzipSync(gzipSync(good))),
    damaged('a truncated archive', () => zipOf([{ name: 'a.csv', data: good }]).subarray(0, -30)),
    damaged('an archive of something else', () => zipOf([{ name: 'readme.txt', data: good }])),
    damaged('an archive of two tables', () =>
      zipOf([
        { name: 'a.csv', data: good },
        { name: 'b.csv', data: good },
      ]),
    ),
    damaged('an archive that says it is larger than anything', () => zipOf([{ name: 'a.csv', data: good, declared: 4_000_000_000 }])),
    damaged('an archive that lies about its size', () => zipOf([{ name: 'a.csv', data: good, declared: 10 }])),
    damaged('a bomb of blanks', () => gzipSync(Buffer.concat([header, Buffer.from('\n'), Buffer.alloc(3_000_000, 32)]))),
    damaged('a million commas', () => Buffer.concat([good, Buffer.from('\n'), Buffer.alloc(1_000_000, 44)]), {
      row: sample.rows.length + 2,
    }),
    damaged('six thousand columns', () => Buffer.from(`${','.repeat(6_000)}\n${good.toString()}`), { row: 1 }),
    damaged('another table', () => Buffer.from('name,age\nA,1\nB,2\n')),
  ];
}

function byShape(sample: SampleTable): Damage[] {
  const read = columnsRead(sample);
  const at = (column: string): number => sample.header.indexOf(column);
  const change = (title: string, act: (table: Table) => void, names?: Damage['names']): Damage => ({
    title,
    bytes: () => changed(sample, act),
    ...(names === undefined ? {} : { names }),
  });
  return [
    change('no header', (table) => {
      table.header = table.rows.shift()!;
    }),
    change('the header once more in the middle', ({ header, rows }) => rows.splice(DAMAGED_INDEX, 0, [...header]), { row: DAMAGED_ROW }),
    change('a cell too few', ({ rows }) => rows[DAMAGED_INDEX]!.pop(), { row: DAMAGED_ROW }),
    change('a cell too many', ({ rows }) => rows[DAMAGED_INDEX]!.push('extra'), { row: DAMAGED_ROW }),
    change('a row shifted to the left', ({ rows }) => rows[DAMAGED_INDEX]!.push(rows[DAMAGED_INDEX]!.shift()!), { row: DAMAGED_ROW }),
    change('a row shifted to the right', ({ rows }) => rows[DAMAGED_INDEX]!.unshift(rows[DAMAGED_INDEX]!.pop()!), { row: DAMAGED_ROW }),
    // Omits these damages for a source that skips rows without a country. Such a source skips the damaged rows too, and its preview reports
    // that.
    ...(sample.mayNameNoCountry === true
      ? []
      : [
          change('a note below the table', ({ header, rows }) => rows.push(['Source: the publisher', ...header.slice(1).map(() => '')]), {
            row: sample.rows.length + 2,
          }),
        ]),
    change('a total below the table', ({ header, rows }) => rows.push(header.map((name) => (name === sample.country ? 'Total' : '5'))), {
      row: sample.rows.length + 2,
    }),
    ...read.map((column) =>
      change(`the column ${column} has another name`, ({ header }) => {
        header[at(column)] = `${column}?`;
      }),
    ),
    ...read.map((column) =>
      change(`the column ${column} is gone`, (table) => {
        table.header.splice(at(column), 1);
        for (const row of table.rows) row.splice(at(column), 1);
      }),
    ),
    ...read
      .filter((column) => !/\d{4}$/.test(column))
      .map((column) =>
        change(`the column ${column} is there twice`, (table) => {
          table.header.push(column);
          for (const row of table.rows) row.push(row[at(column)]!);
        }),
      ),
    ...read
      .filter((column) => column !== sample.country)
      .map((column) =>
        change(`the columns ${sample.country} and ${column} are swapped under their header`, ({ rows }) => {
          for (const row of rows) [row[at(sample.country)], row[at(column)]] = [row[at(column)]!, row[at(sample.country)]!];
        }),
      ),
  ];
}

function byCell(sample: SampleTable): Damage[] {
  const cell = (column: string, value: string): Damage => ({
    title: `${column} is ${JSON.stringify(value)}`,
    bytes: put(sample, column, value),
    names: { row: DAMAGED_ROW, column },
  });
  const all = (columns: readonly string[], values: readonly string[]): Damage[] =>
    columns.flatMap((column) => values.filter((value) => !sample.missing.includes(value)).map((value) => cell(column, value)));
  const broken = Buffer.from([0xc3, 0x28]);
  return [
    ...all(
      [sample.country],
      NO_COUNTRIES.filter((value) => value !== '' || sample.mayNameNoCountry !== true),
    ),
    ...all(sample.numbers, NO_NUMBERS),
    ...all(sample.classes, NO_CLASSES),
    ...all(sample.years, NO_YEARS),
    {
      title: 'a byte of another encoding in a row',
      bytes: () => {
        const lines = csvOf(sample.header, sample.rows).split('\n');
        return Buffer.concat([
          Buffer.from(`${lines.slice(0, DAMAGED_INDEX + 1).join('\n')}\n`),
          broken,
          Buffer.from(lines.slice(DAMAGED_INDEX + 1).join('\n')),
        ]);
      },
      names: { row: DAMAGED_ROW },
    },
    ...(sample.repeatable === true
      ? []
      : [
          {
            title: 'a row twice',
            bytes: () => changed(sample, ({ rows }) => rows.splice(DAMAGED_INDEX, 0, [...rows[DAMAGED_INDEX - 1]!])),
            names: { row: DAMAGED_ROW },
          },
          { title: 'every row twice', bytes: () => changed(sample, (table) => table.rows.push(...table.rows.map((row) => [...row]))) },
        ]),
  ];
}

/** Returns all the damaged variants of a table that are tried on each source. */
export const damagesOf = (sample: SampleTable): Damage[] =>
  [...byBytes(sample), ...byShape(sample), ...byCell(sample)].filter(({ title }) => sample.everyday?.test(title) !== true);
