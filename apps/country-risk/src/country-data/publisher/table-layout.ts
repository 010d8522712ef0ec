import { printable } from '@safeguard/contracts';
import type { DecimalMark } from '@safeguard/values';
import { tidy } from '../indicator/source/cell.js';

export type Rows = readonly (readonly unknown[])[];
/** The sheets of a workbook or the files of an archive, by name. A single text file is one sheet without a name. */
export type Sheets = ReadonlyMap<string, Rows>;

/** Where the figures are in a file. Columns are spreadsheet letters. */
export interface TableLayout {
  readonly sheet: string;
  /** Counted from 1; 0 if the table has no header. */
  readonly headerRow: number;
  readonly countryColumn: string;
  readonly valueColumn: string;
  /** With a year column, each country's latest finished year is imported. */
  readonly yearColumn?: string | undefined;
  /**
   * Only rows that match all filters are read. `B=Total` requires that text in column B; a bare `B` means that no value has been chosen
   * yet.
   */
  readonly filters?: readonly string[] | undefined;
  /** One more filter. It replaces an entry of `filters` for the same column. */
  readonly filterColumn?: string | undefined;
  readonly filterValue?: string | undefined;
  readonly decimalMark?: DecimalMark | undefined;
}
export type PartialLayout = { readonly [Key in keyof TableLayout]?: TableLayout[Key] | undefined };

export const MAX_FILTERS = 10;
export const LONGEST_FILTER_VALUE = 300;

export interface Filter {
  readonly column: string;
  /** Undefined until a value is chosen; until then the filter matches every row. */
  readonly value: string | undefined;
}

/** The analyst's mapping of a name to a country. A null `country` excludes the rows with that name. */
export interface NameChoice {
  readonly name: string;
  readonly country: string | null;
}

export interface RememberedFilter {
  readonly title: string;
  readonly value: string;
}

/** A layout that identifies columns by title, because their positions change between editions. */
export interface RememberedLayout {
  readonly sheet: string;
  readonly titles: { readonly country: string; readonly value: string; readonly year?: string; readonly filter?: string };
  readonly filterValue?: string;
  readonly filters?: readonly RememberedFilter[];
  readonly names: readonly NameChoice[];
}

export const columnIndex = (letter: string): number =>
  Array.from(letter).reduce((index, one) => index * 26 + one.charCodeAt(0) - 64, 0) - 1;
export const widthOf = (rows: Rows): number => rows.reduce((width, row) => Math.max(width, row.length), 0);

export function titlesOf(rows: Rows, headerRow: number): string[] {
  return Array.from({ length: widthOf(rows) }, (_, index) => tidy(rows[headerRow - 1]?.[index]));
}

export function filtersOf({ filters = [], filterColumn, filterValue = '' }: PartialLayout): Filter[] {
  const listed = filters.map((filter) => {
    const [column = '', ...value] = filter.split('=');
    return { column, value: value.length === 0 ? undefined : value.join('=') };
  });
  if (filterColumn === undefined) return listed;
  return [{ column: filterColumn, value: filterValue }, ...listed.filter(({ column }) => column !== filterColumn)];
}

export function rememberLayout(sheets: Sheets, layout: TableLayout, names: readonly NameChoice[]): RememberedLayout {
  const titles = titlesOf(sheets.get(layout.sheet) ?? [], layout.headerRow);
  const titleOf = (letter: string): string => printable((titles[columnIndex(letter)] ?? '').slice(0, 300));
  const { sheet, countryColumn, valueColumn, yearColumn, filterColumn, filterValue } = layout;
  return {
    sheet,
    titles: {
      country: titleOf(countryColumn),
      value: titleOf(valueColumn),
      ...(yearColumn === undefined ? {} : { year: titleOf(yearColumn) }),
      ...(filterColumn === undefined ? {} : { filter: titleOf(filterColumn) }),
    },
    ...(filterValue === undefined ? {} : { filterValue }),
    filters: filtersOf(layout).flatMap(({ column, value }) =>
      value === undefined || column === filterColumn ? [] : [{ title: titleOf(column), value }],
    ),
    names,
  };
}
