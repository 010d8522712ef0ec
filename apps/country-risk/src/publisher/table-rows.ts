import { tidy } from '../indicator/source/cell.js';
import type { CountryNames } from './country-names.js';
import { columnIndex } from './table-layout.js';
import type { PartialLayout, Rows } from './table-layout.js';
import { isNumeric } from './table-numbers.js';

/** The chosen cells of one row. */
export interface DataRow {
  /** As the spreadsheet counts. */
  readonly number: number;
  readonly name: string;
  readonly value: unknown;
  readonly year: string;
}

/** A name in the country column; `countries` is undefined if the analyst must decide. */
export interface FoundName {
  readonly name: string;
  readonly countries: readonly string[] | undefined;
}

export const cellIn = (row: readonly unknown[], letter: string | undefined): unknown =>
  letter === undefined ? null : row[columnIndex(letter)];

/** The rows below the header that pass the filter and are not blank. */
export function dataRows(rows: Rows, layout: PartialLayout): DataRow[] {
  const { headerRow = 0, countryColumn, valueColumn, yearColumn, filterColumn, filterValue = '' } = layout;
  return rows.flatMap((row, index) => {
    if (index < headerRow || (filterColumn !== undefined && tidy(cellIn(row, filterColumn)) !== filterValue)) return [];
    const [name, value] = [tidy(cellIn(row, countryColumn)), cellIn(row, valueColumn)];
    return name === '' && tidy(value) === '' ? [] : [{ number: index + 1, name, value, year: tidy(cellIn(row, yearColumn)) }];
  });
}

/** Each name once. An unknown name without any number is a footnote, a heading or a row of units, and needs no decision. */
export function namesIn(rows: readonly DataRow[], names: CountryNames): FoundName[] {
  const withNumber = new Set(rows.filter(({ value }) => isNumeric(value)).map(({ name }) => name));
  return [...new Set(rows.map(({ name }) => name))]
    .filter((name) => name !== '')
    .map((name) => ({ name, countries: names.recognise(name) ?? (withNumber.has(name) ? undefined : []) }));
}
