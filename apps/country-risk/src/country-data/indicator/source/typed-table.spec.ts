import { csvText, csvVariants, inColumns, workbookOf, workbookVariants } from '@safeguard/testing';
import { readAs, refusalOf } from '../../../../test/read-source.js';

const HEADER = [
  'country',
  'region',
  'indicator',
  'value',
  'publisher',
  'edition',
  'reference_period',
  'reference_end',
  'licence',
  'source',
];
const row = (country: string, value: string, end = '2025-12-31', indicator = 'wgi-rule-of-law'): string[] => [
  ...[country, '', indicator, value, 'Bureau d’études, Genève', 'first', '2025', end, 'CC0', 'invented'],
];
const TABLE = [HEADER, row('AL', '47.25'), row('CI', '8.5', '2025-06-05'), row('NG', '1200', '2025-12-31', 'ucdp-deaths')];
const RESPELT = { keywords: ['country', 'indicator'], days: ['reference_end'], numbers: ['value'] };
const read = (...rows: string[][]) => readAs('analyst-table', Buffer.from(csvText([HEADER, ...rows])));

test('reads the clean table', async () => {
  expect(await read(...TABLE.slice(1))).toMatchObject({
    notes: [],
    values: [
      { country: 'AL', value: 47.25, referenceEnd: '2025-12-31' },
      { country: 'CI', value: 8.5, referenceEnd: '2025-06-05' },
      { country: 'NG', value: 1200 },
    ],
  });
});

const inWords = ['en', 'de', 'ru'].map((language) => {
  const names = inColumns(['country'], (code) => new Intl.DisplayNames(language, { type: 'region' }).of(code)!);
  const numbers = inColumns(['value'], (value) => Number(value).toLocaleString(language));
  return [`countries and numbers in ${language}`, Buffer.from(csvText(numbers(names(TABLE)), ';'))] as const;
});

test.each([
  ...[...csvVariants(TABLE, RESPELT), ...inWords].map(([name, file]) => [`CSV: ${name}`, file] as const),
  ...workbookVariants(TABLE, RESPELT).map(([name, file]) => [`workbook: ${name}`, file] as const),
])('%s reads like the clean table', async (_, file) => {
  expect((await readAs('analyst-table', file)).values).toEqual((await read(...TABLE.slice(1))).values);
});

test.each([
  ['country', row('Congo', '5'), 'CD or CG'],
  ['value', row('AL', '1,234'), '1234 or 1.234'],
  ['reference_end', row('AL', '5', '05/06/2025'), 'YYYY-MM-DD'],
])('an ambiguous %s is refused with its cause and fix', async (column, cells, fix) => {
  expect(await refusalOf(read(cells))).toEqual([{ pointer: `row 2, ${column}`, rule: 'ambiguous', detail: expect.stringContaining(fix) }]);
});

test('1.234 keeps its decimal point, with a note', async () => {
  expect(await read(row('AL', '1.234'))).toMatchObject({
    values: [{ value: 1.234 }],
    notes: [expect.stringMatching(/^row 2, value: .*decimal point/)],
  });
});

test('a percentage is read as displayed, and skipped rows and columns are listed', async () => {
  const cells = row('AL', '').map((cell, at) => (at === 3 ? { value: 0.4725, format: '0%' } : cell));
  expect(await readAs('analyst-table', workbookOf([{ rows: [[...HEADER, 'Remarks'], cells, ['Total', '', '', 47.25]] }]))).toMatchObject({
    values: [{ value: 47.25 }],
    notes: ['columns that are not read: Remarks', 'row 3: is a total and is not read'],
  });
});
