import { strToU8, zipSync } from 'fflate';
import writeXlsxFile from 'write-excel-file/node';
import { RefusedImport } from '../indicator/import-format.js';
import { loadSources } from '../indicator/source/load-sources.js';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import { CountryNames } from './country-names.js';
import { describeTable } from './describe-table.js';
import { ruleOf } from './publisher-rule.js';
import { readTable } from './read-table.js';
import { loadSheets } from './sheets.loader.js';
import { rememberLayout } from './table-layout.js';
import type { PartialLayout, TableLayout } from './table-layout.js';

const { codes } = loadSources();
const known = new CountryNames(codes);
const context = { today: '2027-01-03', rules: loadRulebook().content.destination, codes, regions: new Map() };
const rule = ruleOf('added-test', {
  ...{ publisher: 'Invented', title: 'Invented', dimension: 'D2', direction: 'higher-is-worse', staleAfterMonths: 24 },
  ...{ scale: { min: 0, max: 5_000 }, thresholds: { moderate: 1, high: 2, extreme: 3 } },
});

/** Reads a file with the detected layout: its values by country, or the problems that refuse it. */
async function read(file: string | Buffer, chosen: PartialLayout = {}, names: { name: string; country: string | null }[] = []) {
  try {
    const sheets = await loadSheets(Buffer.from(file));
    const layout = { ...describeTable(sheets, chosen, known).layout, ...chosen } as TableLayout;
    const choices = { layout, names, edition: '2026', referenceEnd: layout.yearColumn === undefined ? '2026-06-30' : undefined };
    const { values } = readTable(sheets, choices, { rule, licence: 'none', address: 'nowhere' }, known, context);
    return Object.fromEntries(values.map(({ country, value }) => [country, value]));
  } catch (error) {
    if (!(error instanceof RefusedImport)) throw error;
    return error.problems;
  }
}

test.each([
  ['title rows and footnotes', 'Index 2026\nSource:,Invented\n\nCountry,Score\nGeorgia,1.5\nCôte d’Ivoire,2\n\n* provisional\n'],
  ['semicolons and decimal commas', 'Country;Score\r\nGeorgia;1,5\r\nIvory Coast;2\r\n'],
  ['a Windows code page', Buffer.from("Pays;Score\nGéorgie;1,5\nCôte d'Ivoire;2\n", 'latin1')],
  ['a row of units and missing values', 'ISO3,Score\n(a-z),(0-10)\nGEO,1.5\nCIV,2.0\nALB,n/a\nMDA,..\n'],
  ['no header', 'ge,1.5%\nci,2 %\n'],
  ['several years', "Country,Year,Score\nGeorgia,2024,9\nGeorgia,2025,1.5\nGeorgia,2027,9\nCOTE D'IVOIRE*,2024,2\n"],
  ['an archive', Buffer.from(zipSync({ 'notes.csv': strToU8('About,this\n'), 'data.csv': strToU8('Country,Score\nGE,1.5\nCI,2\n') }))],
])('reads a table with %s', async (_, file) => {
  expect(await read(file)).toEqual({ GE: 1.5, CI: 2 });
});

test('finds the sheet, the header and the country column of a workbook, and suggests countries for unknown names', async () => {
  const table = [
    ['Invented index'],
    [],
    ['Rank', 'Country', 'Score 2026'],
    [null, 'World', 3],
    [1, 'Korea, Republic of', 1],
    [2, 'Congo', 2],
    [3, 'Niger', 4],
  ];
  const file = await writeXlsxFile([
    { sheet: 'About', data: [['Invented for tests']] },
    { sheet: 'Scores', data: table },
  ] as never).toBuffer();
  const sheets = await loadSheets(file);
  expect(describeTable(sheets, {}, known).layout).toMatchObject({
    sheet: 'Scores',
    headerRow: 3,
    countryColumn: 'B',
    valueColumn: undefined,
  });
  const layout = { sheet: 'Scores', headerRow: 3, countryColumn: 'B', valueColumn: 'C' };
  expect(describeTable(sheets, layout, known)).toMatchObject({
    unresolved: [
      { name: 'World', suggestions: [] },
      { name: 'Congo', suggestions: expect.arrayContaining(['CG', 'CD']) },
    ],
    range: { min: 1, max: 4 },
  });
  expect(await read(file, layout)).toMatchObject([
    { pointer: 'Scores!B4', rule: 'country' },
    { pointer: 'Scores!B6', rule: 'country' },
  ]);
  const names = [
    { name: 'World', country: null },
    { name: 'Congo', country: 'CG' },
  ];
  expect(await read(file, layout, names)).toEqual({ KR: 1, CG: 2, NE: 4 });
  // The next edition keeps the decisions on names, but last year's column is not chosen for it.
  const next = describeTable(sheets, {}, known, rememberLayout(sheets, layout, names));
  expect(next.layout.valueColumn).toBeUndefined();
  expect(describeTable(sheets, layout, known, rememberLayout(sheets, layout, names)).unresolved).toMatchObject([
    { previous: null },
    { previous: 'CG' },
  ]);
});

test('asks which decimal mark is meant instead of guessing', async () => {
  const file = 'Country;Score\nGeorgia;1.234\nAlbania;2.345\n';
  expect(await read(file)).toMatchObject([{ pointer: 'decimalMark' }]);
  expect(await read(file, { decimalMark: 'point' })).toEqual({ GE: 1.234, AL: 2.345 });
  expect(await read(file, { decimalMark: 'comma' })).toEqual({ GE: 1_234, AL: 2_345 });
});

test('reads one indicator out of several with a filter, and refuses repeated countries without one', async () => {
  const file = 'Country,Indicator,Score\nGeorgia,a,1\nGeorgia,b,2\n';
  expect(describeTable(await loadSheets(Buffer.from(file)), {}, known).hasRepeats).toBe(true);
  expect(await read(file)).toMatchObject([{ pointer: 'C3', rule: 'duplicate' }]);
  expect(await read(file, { filterColumn: 'B', filterValue: 'b' })).toEqual({ GE: 2 });
});

test.each([
  ['Country,Score\nGeorgia,-99\n', { pointer: 'B2', detail: '"-99" must be a number from 0 to 5000' }],
  ['Country,Score\nAlbania,1\nGeorgia,high\n', { pointer: 'B3', rule: 'value' }],
  ['{"Georgia":1}', { pointer: 'file', rule: 'format' }],
])('refuses %j and names the place', async (file, problem) => {
  expect(await read(file)).toMatchObject([problem]);
});
