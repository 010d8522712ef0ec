import { strToU8, zipSync } from 'fflate';
import writeXlsxFile from 'write-excel-file/node';
import { RefusedImport } from '../indicator/import-format.js';
import { CountryNames } from '../indicator/source/country-names.js';
import { loadSources } from '../indicator/source/load-sources.js';
import { describeTable } from './describe-table.js';
import { ruleOf } from './publisher-rule.js';
import { readTable } from './read-table.js';
import { loadSheets } from './sheets.loader.js';
import { rememberLayout } from './table-layout.js';
import type { PartialLayout, TableLayout } from './table-layout.js';

const context = { today: '2027-01-03', names: new CountryNames(loadSources().codes) };
const SETTINGS = {
  ...{ publisher: 'Invented', title: 'Invented', dimension: 'D2', direction: 'higher-is-worse' as const, staleAfterMonths: 24 },
  ...{ scale: { min: 0, max: 5_000 }, thresholds: { moderate: 20, high: 40, extreme: 60 } },
};
const HIGHER_IS_BETTER = { direction: 'higher-is-better', thresholds: { moderate: 60, high: 40, extreme: 20 } };
type Names = { name: string; country: string | null }[];

const described = async (file: string | Buffer, chosen: PartialLayout = {}) =>
  describeTable(await loadSheets(Buffer.from(file)), chosen, context);

async function edition(file: string | Buffer, chosen: PartialLayout = {}, names: Names = [], settings = {}) {
  const layout = { ...(await described(file, chosen)).layout, ...chosen } as TableLayout;
  const choices = { layout, names, edition: '2026', referenceEnd: layout.yearColumn === undefined ? '2026-06-30' : undefined };
  const source = { rule: ruleOf('added-test', { ...SETTINGS, ...settings }), licence: 'none', address: 'nowhere' };
  return readTable(await loadSheets(Buffer.from(file)), choices, source, context);
}

/** Reads a file with the detected layout. Returns its values by country, or the problems for which it is rejected. */
async function read(...given: Parameters<typeof edition>) {
  try {
    return Object.fromEntries((await edition(...given)).values.map(({ country, value }) => [country, value]));
  } catch (error) {
    if (!(error instanceof RefusedImport)) throw error;
    return error.problems;
  }
}

test.each([
  ['title rows and footnotes', 'Index 2026\nSource:,Invented\n\nCountry,Score\nGeorgia,1.5\nCôte d’Ivoire,2\n\n* provisional\n'],
  ['semicolons and decimal commas', 'Country;Score\r\nGeorgia;1,5\r\nIvory Coast;2\r\n'],
  ['a row of units and missing values', 'ISO3,Score\n(a-z),(0-10)\nGEO,1.5\nCIV,2.0\nALB,n/a\nMDA,..\n'],
  ['no header', 'ge,1.5%\nci,2 %\n'],
  ['several years', "Country,Year,Score\nGeorgia,2024,9\nGeorgia,2025,1.5\nGeorgia,2027,9\nCOTE D'IVOIRE*,2024,2\n"],
  ['group titles above the header', 'Details,,Values\nCountry,Year,Score\nGeorgia,2025,1.5\nCIV,2025,2\n'],
  ['a total in two spellings', 'Country,Sex,Score\nGeorgia,Total,1.5\nGeorgia,Men,9\nCIV,TOTAL,2\n'],
  ['a blank row below the totals', 'Country,Year,Score\nWorld,2025,9\n\nTotal,2025,9\nGeorgia,2025,1.5\nCIV,2025,2\n'],
  ['repeated rows', 'Country,Year,Score\nGeorgia,2025,1.5\nGeorgia,2025,1.50\nCIV,2025,2\nCIV,2025,2\n'],
  ['faults in unused years', 'Country,Year,Score\nGE,2015,-2\nGE,2015,high\nGE,2025,1.5\nGE,2030,9\nCI,2025*,2\nCI,Total,7\n'],
  ['totals', 'Country,Score\nWorld,9\nGeorgia,1.5\nCIV,2\nGrand total,9999\n,9999\n'],
  ['flags after the numbers', 'geo,TIME_PERIOD,Sample,OBS_VALUE\nGE,2025,800,1.5 p\nCI,2025,900,2*\nAL,2025,0,:\n'],
  ['a column for each year', 'Rank,Country,2024,2025,2026,2027\n1,Georgia,9,1.5,,9\n2,CIV,9,2,,9\n'],
  [
    'a reporting State and continent codes',
    'Reporter,Region,Country,Score\nGermany,AS,Georgia,1.5\nGermany,AF,CIV,2\nGermany,AF,Total,3\n',
  ],
  ['an archive', Buffer.from(zipSync({ 'notes.csv': strToU8('About,this\n'), 'data.csv': strToU8('Country,Score\nGE,1.5\nCI,2\n') }))],
])('reads a table with %s', async (_, file) => {
  expect(await read(file)).toEqual({ GE: 1.5, CI: 2 });
});

test('a split year such as 2024/25 is reported as undated, and its country is not listed as unavailable', async () => {
  expect(await described('Land;Jahr;Wert\nMali;2025;58,2\nNiger;2024/25;61,0\nChad;2025;n/a\n')).toMatchObject({
    undated: [{ name: 'Niger', text: '2024/25' }],
    notAvailable: [{ name: 'Chad', text: 'n/a' }],
  });
});

test('finds the sheet, the header and the country column of a workbook, and suggests countries for unknown names', async () => {
  const table = [
    ['Invented index'],
    [],
    ['Rank', 'Country', 'Score 2026'],
    [null, 'Europe', 3],
    [1, 'Korea, Republic of', 1],
    [2, 'Congo', 2],
    [3, 'Niger', 4],
  ];
  const file = await writeXlsxFile([
    { sheet: 'About', data: [['Country', 'First covered'], ...['Peru', 'Chile', 'Niger', 'Mali'].map((name) => [name, 2020])] },
    { sheet: 'Scores', data: table },
  ] as never).toBuffer();
  const sheets = await loadSheets(file);
  expect((await described(file)).layout).toMatchObject({
    sheet: 'Scores',
    headerRow: 3,
    countryColumn: 'B',
    valueColumn: 'C',
  });
  const layout = { sheet: 'Scores', headerRow: 3, countryColumn: 'B', valueColumn: 'C' };
  expect(await described(file, layout)).toMatchObject({
    unresolved: [
      { name: 'Europe', suggestions: [] },
      { name: 'Congo', suggestions: expect.arrayContaining(['CG', 'CD']) },
    ],
    range: { min: 1, max: 4 },
  });
  expect(await read(file, layout)).toMatchObject([
    { pointer: 'Scores!B4', rule: 'country' },
    { pointer: 'Scores!B6', rule: 'country' },
  ]);
  const names = [
    { name: 'Europe', country: null },
    { name: 'Congo', country: 'CG' },
  ];
  expect(await read(file, layout, names)).toEqual({ KR: 1, CG: 2, NE: 4 });
  // The next edition reuses the decisions on country names, but not last year's value column.
  const next = await describeTable(sheets, {}, context, rememberLayout(sheets, layout, names));
  expect(next.layout.valueColumn).toBeUndefined();
  expect((await describeTable(sheets, layout, context, rememberLayout(sheets, layout, names))).unresolved).toMatchObject([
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

test('reads one indicator out of several with a filter, and rejects repeated countries if there is no filter', async () => {
  const file = 'Country,Indicator,Score\nGeorgia,a,1\nGeorgia,b,2\n';
  expect((await described(file)).hasRepeats).toBe(true);
  expect(await read(file)).toMatchObject([{ pointer: 'C3', rule: 'duplicate' }]);
  expect(await read(file, { filterColumn: 'B', filterValue: 'b' })).toEqual({ GE: 2 });
});

describe('a table with several breakdowns', () => {
  const rowsOf = (country: string, count: number) => [
    `${country},Victims,Total,All ages,2025,${String(count)}`,
    `${country},Victims,Female,All ages,2025,8`,
    `${country},Victims,Total,Under 18,2025,3`,
    `${country},Trials,Total,All ages,2025,900`,
  ];
  const file = [
    'Country,Measure,Sex,Age,Year,Value',
    ...rowsOf('Mali', 12),
    ...rowsOf('Peru', 34),
    'Chile,Victims,Female,All ages,2025,5',
  ].join('\n');
  const filters = ['B=Victims', 'C=Total', 'D=All ages'];

  test('gets a filter for each breakdown, set to the total if the breakdown has one', async () => {
    expect(await described(file)).toMatchObject({
      layout: { filters: ['B', 'C=Total', 'D=All ages'] },
      filters: [{ column: 'B', value: null, values: ['Victims', 'Trials'] }, {}, {}],
      hasRepeats: true,
      notAvailable: [{ name: 'Chile', text: '' }],
    });
    expect(await read(file)).toMatchObject([{ pointer: 'F5', detail: expect.stringMatching(/"12" in F2: add a filter/) }, {}]);
    expect(await read(file, { filters })).toEqual({ ML: 12, PE: 34 });
  });

  test('keeps its filters for the next edition, also from a layout stored in the single-filter format', async () => {
    const sheets = await loadSheets(Buffer.from(file));
    const stored = rememberLayout(sheets, { ...(await described(file)).layout, filters } as TableLayout, []);
    expect((await describeTable(sheets, {}, context, stored)).layout.filters).toEqual(filters);
    const single = { sheet: '', titles: { country: 'Country', value: 'Value', filter: 'Measure' }, filterValue: 'Trials', names: [] };
    expect(await describeTable(sheets, {}, context, single)).toMatchObject({
      layout: { filterColumn: 'B', filterValue: 'Trials' },
      filterValues: ['Victims', 'Trials'],
      range: { min: 900, max: 900 },
    });
  });
});

test('prefers the column in which every row names a country', async () => {
  const file = 'Origin,Country,Cases\nTotal,Mali,9\nNepal,Mali,5\nIndia,Mali,4\nTotal,Peru,7\nChile,Peru,7\n';
  expect(await read(file)).toEqual({ ML: 9, PE: 7 });
});

test.each([
  ...['<10', '< 5', '≤4', '1-4', '1–4', '1 to 4', 'fewer than 5', '5-9'].map((text) => [text, false] as const),
  ...['c', '[c]', ': c', '*', 'Suppressed', '<50'].map((text) => [text, true] as const),
])('%s is not available, and is not replaced by an earlier year', async (text, mayHideRisk) => {
  const file = `Country,Year,Cases\nMali,2025,${text}\nMali,2024,30\nPeru,2025,33\n`;
  expect(await described(file)).toMatchObject({ notAvailable: [{ name: 'Mali', text }], years: [{ year: '2025', countries: 1 }] });
  expect(await edition(file)).toMatchObject({
    values: [{ country: 'PE' }],
    remarks: [{ country: 'ML', isAvailable: false, mayHideRisk, entries: [{ text, year: '2025' }] }],
  });
});

test('a small count is flagged where low values mean risk', async () => {
  expect((await edition('Country,Score\nMali,<10\nPeru,33\n', {}, [], HIGHER_IS_BETTER)).remarks).toMatchObject([{ mayHideRisk: true }]);
});

test('shows the years that the values are dated to, and never mistakes an edition for the year', async () => {
  expect(await described('Country,Year,Score\nMali,2027,1\nMali,2026,2\nPeru,2026,..\nPeru,2024,3\n,2025,4\n')).toMatchObject({
    years: [{ year: '2026' }, { year: '2024' }],
    leftOut: ['2027'],
    unnamedRows: 1,
  });
  expect((await described('Country,Report year,Score\nMali,2026,2\n')).layout).toMatchObject({ yearColumn: undefined, valueColumn: 'C' });
});

test('for a country listed in two parts, the worse current value is used and both parts are shown', async () => {
  const file = 'Country,Year,Score\nNorth part,2025,40\nSouth part,2025,65\nFormer name,2010,99\n';
  const names = ['North part', 'South part', 'Former name'].map((name) => ({ name, country: 'ML' }));
  expect(await edition(file, { countryColumn: 'A', yearColumn: 'B', valueColumn: 'C' }, names)).toMatchObject({
    values: [{ country: 'ML', value: 65 }],
    remarks: [
      {
        isAvailable: true,
        entries: [
          { text: '40', counts: false },
          { text: '65', counts: true },
          { year: '2010', counts: false },
        ],
      },
    ],
  });
  expect(await read(file, {}, names, HIGHER_IS_BETTER)).toEqual({ ML: 40 });
});

test('a column of thousands of places is refused as the country column', async () => {
  const file = `Place,Score\nMali,1\n${Array.from({ length: 2_500 }, (_, index) => `Place ${String(index)},1`).join('\n')}`;
  expect(await read(file)).toMatchObject([{ pointer: 'countryColumn', detail: expect.stringContaining('2000 different names') }]);
});

test.each([
  ['Country,Score\nMali,1\nPeru,>500\n', { pointer: 'B3', detail: expect.stringContaining('could hide a risk') }],
  ['Country,Score\nMali,1\nPeru,40-60\n', { pointer: 'B3', rule: 'value' }],
  ['Country,Score\nMali,7\nMali,<5\n', { pointer: 'B3', rule: 'duplicate' }],
  ['Country,Year,Score\nMali,2024,1\nMali,2025/26,2\n', { pointer: 'B3', rule: 'single-year' }],
  ['Country,Score\nGeorgia,-99\n', { pointer: 'B2', detail: '"-99" must be a number from 0 to 5000' }],
  ['Country,Score\nAlbania,1\nGeorgia,high\n', { pointer: 'B3', rule: 'value' }],
  ['{"Georgia":1}', { pointer: 'file', rule: 'format' }],
])('refuses %j and names the place', async (file, problem) => {
  expect(await read(file)).toMatchObject([problem]);
});

test('a file that is not UTF-8 is read only in a chosen encoding', async () => {
  const file = Buffer.from('Pays;Score\nGéorgie;1,5\n', 'latin1');
  expect(await read(file)).toMatchObject([{ rule: 'encoding', detail: expect.stringContaining('not UTF-8: choose its encoding') }]);
  expect((await loadSheets(file, 'windows-1252')).get('')?.[1]).toEqual(['Géorgie', '1,5']);
});
