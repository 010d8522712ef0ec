import { setImmediate } from 'node:timers/promises';
import { columnLetter, tidy } from '../indicator/source/cell.js';
import type { CountryNames } from '../indicator/source/country-names.js';
import { suggestFilters } from './suggest-filters.js';
import { columnIndex, titlesOf, widthOf } from './table-layout.js';
import type { PartialLayout, RememberedLayout, Rows, Sheets, TableLayout } from './table-layout.js';
import { isFigure, isNumeric, yearIn } from './table-numbers.js';
import { isNoMeasure, isNotesSheet, isValueTitle, isYearTitle } from './table-words.js';

export type DetectedLayout = Omit<TableLayout, 'valueColumn'> & Pick<PartialLayout, 'valueColumn'>;

/** Limits how much of a sheet is searched to find the table. */
const SEARCHED = { rows: 1_000, columns: 30, valueColumns: 200 };

interface CountryColumn {
  readonly index: number;
  readonly countries: number;
  /** The number of rows in which the column names a country. */
  readonly rows: number;
  /** True if the column may hold regions, because continent codes such as AF and NA are also country codes. */
  readonly mayBeRegions: boolean;
}

const filled = (row: readonly unknown[]): number => row.filter((cell) => tidy(cell) !== '').length;
const hasFigure = (row: readonly unknown[]): boolean => row.slice(0, SEARCHED.valueColumns).some(isNumeric);

/** Samples rows from the whole sheet, because the first thousand rows of a long table may all be for one country. */
function sampleOf(rows: Rows): Rows {
  if (rows.length <= SEARCHED.rows) return rows;
  return Array.from({ length: SEARCHED.rows }, (_, index) => rows[Math.floor((index * rows.length) / SEARCHED.rows)] ?? []);
}

function countriesIn(rows: Rows, index: number, names: CountryNames): CountryColumn {
  const texts = rows.map((row) => tidy(row[index])).filter((text) => /\p{L}/u.test(text));
  const meant = new Map([...new Set(texts)].map((text) => [text, names.recognise(text) ?? []]));
  const naming = texts.filter((text) => meant.get(text)?.length !== 0);
  const countries = new Set([...meant.values()].flat()).size;
  return { index, countries, rows: naming.length, mayBeRegions: countries < 10 && naming.every((text) => text.length === 2) };
}

/**
 * Finds the column that names a country in the most rows. A column that repeats a single country, such as the reporting State, ranks last.
 */
async function countryColumnOf(rows: Rows, names: CountryNames): Promise<Pick<CountryColumn, 'index' | 'countries'>> {
  const columns: CountryColumn[] = [];
  for (let index = 0; index < Math.min(widthOf(rows), SEARCHED.columns); index += 1) {
    columns.push(countriesIn(rows, index, names));
    await setImmediate();
  }
  const most = Math.max(0, ...columns.map(({ countries }) => countries));
  const isMatched = columns.some(({ countries, mayBeRegions }) => countries === most && !mayBeRegions);
  const likely = columns.filter(({ countries, mayBeRegions }) =>
    mayBeRegions ? countries === most && !isMatched : countries >= Math.min(2, most),
  );
  return likely.sort((a, b) => b.rows - a.rows || b.countries - a.countries)[0] ?? { index: 0, countries: 0 };
}

/**
 * Picks the first sheet whose number of countries with figures is close to the highest. Sheets of notes also list countries, so they rank
 * last.
 */
async function sheetOf(sheets: Sheets, names: CountryNames): Promise<string> {
  if (sheets.size === 1) return [...sheets.keys()][0] ?? '';
  const counts: { sheet: string; countries: number }[] = [];
  for (const [sheet, rows] of sheets) {
    const { countries } = await countryColumnOf(sampleOf(rows).filter(hasFigure), names);
    counts.push({ sheet, countries: isNotesSheet(sheet) ? countries / 10 : countries });
  }
  const most = Math.max(...counts.map(({ countries }) => countries));
  return counts.find(({ countries }) => countries >= 0.9 * most)?.sheet ?? '';
}

/**
 * Returns the index of the first country's row, or of the first row of figures directly above it, such as totals and unknown names. Returns
 * -1 if there is none.
 */
function firstDataIndex(rows: Rows, countryColumn: number, names: CountryNames): number {
  const searched = rows.slice(0, SEARCHED.rows);
  let first = searched.findIndex((row) => names.recognise(tidy(row[countryColumn])) !== undefined && row.some(isFigure));
  for (let index = first - 1; index > 0; index -= 1) {
    const row = searched[index] ?? [];
    if (
      row.some((cell) => isFigure(cell) && yearIn(cell) === undefined) &&
      row.every((cell, at) => isFigure(cell) === isFigure(searched[first]?.[at]))
    )
      first = index;
    else if (filled(row) > 0) break;
  }
  return first;
}

/** The header is the first full row of the block above the first country: titles are narrower, and units or totals follow it. */
function headerRowOf(rows: Rows, countryColumn: number, names: CountryNames): number {
  const firstData = firstDataIndex(rows, countryColumn, names);
  const widths = rows.slice(0, firstData === -1 ? 20 : firstData).map(filled);
  const widest = Math.max(0, ...widths);
  const isFull = (width: number): boolean => width >= 0.6 * widest && width > 0;
  const blockStart = widths.slice(0, widths.findLastIndex(isFull) + 1).lastIndexOf(0);
  const first = widths.findIndex((width, index) => index > blockStart && isFull(width));
  // A row of group titles, with gaps, may come above the column titles.
  const isTitle = (cell: unknown): boolean => yearIn(cell) !== undefined || !(isFigure(cell) || tidy(cell).startsWith('('));
  const isGrouped =
    first >= 0 && firstData > first + 1 && (widths[first + 1] ?? 0) > (widths[first] ?? 0) && rows[first + 1]?.every(isTitle) === true;
  return first + (isGrouped ? 2 : 1);
}

interface Column {
  readonly letter: string;
  readonly title: string;
}

const only = (columns: readonly Column[]): string | undefined => (columns.length === 1 ? columns[0]?.letter : undefined);

/** Among columns whose titles differ only in a year, such as "Score 2024" and "Score 2025", picks the latest finished year. */
function latestYearColumn(columns: readonly Column[], today: string): string | undefined {
  const dated = columns.map(({ letter, title }) => ({
    letter,
    year: /(?:19|20)\d\d/.exec(title)?.[0] ?? '',
    rest: title.replace(/\d+/g, ''),
  }));
  if (dated.some(({ year, rest }) => year === '' || rest !== dated[0]?.rest)) return undefined;
  return dated.filter(({ year }) => `${year}-12-31` <= today).sort((a, b) => b.year.localeCompare(a.year))[0]?.letter;
}

/** Picks the value column. Returns undefined if several measures remain, because only the analyst knows which is wanted. */
function valueColumnOf(numeric: readonly Column[], today: string): string | undefined {
  const measures = numeric.filter(({ title }) => !isNoMeasure(title));
  return only(numeric) ?? only(measures) ?? only(measures.filter(({ title }) => isValueTitle(title))) ?? latestYearColumn(measures, today);
}

async function numericColumns(columns: readonly Column[], data: Rows): Promise<Column[]> {
  const numeric: Column[] = [];
  for (const [index, column] of columns.slice(0, SEARCHED.valueColumns).entries()) {
    if (data.some((row) => isNumeric(row[index]))) numeric.push(column);
    await setImmediate();
  }
  return numeric;
}

function rememberedFilters(previous: RememberedLayout, titled: (title: string | undefined) => string | undefined): PartialLayout {
  const filterColumn = titled(previous.titles.filter);
  const filters = (previous.filters ?? []).flatMap(({ title, value }) => {
    const column = titled(title);
    return column === undefined ? [] : [`${column}=${value}`];
  });
  return { filterColumn, filterValue: filterColumn === undefined ? undefined : previous.filterValue, filters };
}

/** Completes the analyst's choices from the file and, for a later edition, from the previous layout. The value column may remain unset. */
export async function detectLayout(
  sheets: Sheets,
  chosen: PartialLayout,
  { names, today }: { readonly names: CountryNames; readonly today: string },
  previous?: RememberedLayout,
): Promise<DetectedLayout> {
  const sheet = chosen.sheet ?? (previous !== undefined && sheets.has(previous.sheet) ? previous.sheet : await sheetOf(sheets, names));
  const rows = sheets.get(sheet) ?? [];
  const country =
    chosen.countryColumn === undefined ? (await countryColumnOf(sampleOf(rows), names)).index : columnIndex(chosen.countryColumn);
  const headerRow = chosen.headerRow ?? headerRowOf(rows, country, names);
  // Once the analyst has chosen the columns, an omitted column means "none" and is not detected.
  if (chosen.countryColumn !== undefined) return { ...chosen, sheet, headerRow, countryColumn: chosen.countryColumn };
  const columns = titlesOf(rows, headerRow).map((title, index) => ({ title, letter: columnLetter(index) }));
  const titled = (wanted: string | undefined): string | undefined => only(columns.filter(({ title }) => title !== '' && title === wanted));
  const data = sampleOf(rows.slice(headerRow));
  const holdsYears = ({ title, letter }: Column): boolean =>
    isYearTitle(title) && data.some((row) => yearIn(row[columnIndex(letter)]) !== undefined);
  const yearColumn = titled(previous?.titles.year) ?? only(columns.filter(holdsYears));
  const numeric = (await numericColumns(columns, data)).filter(({ letter }) => letter !== yearColumn);
  const found = { sheet, headerRow, yearColumn, countryColumn: titled(previous?.titles.country) ?? columnLetter(country) };
  if (previous !== undefined) {
    // Do not reuse a title that contains a year: last year's "Score 2025" may still be in this year's file, beside "Score 2026".
    const same = /(19|20)\d\d/.test(previous.titles.value) ? undefined : titled(previous.titles.value);
    return { ...rememberedFilters(previous, titled), ...found, valueColumn: same ?? only(numeric) };
  }
  const layout = { ...found, valueColumn: valueColumnOf(numeric, today) };
  return { ...layout, filters: await suggestFilters(rows, layout, names) };
}
