import { columnLetter, tidy } from './cell.js';
import { refused, RefusedImport } from '../import-format.js';
import type { ImportProblem } from '../import-format.js';
import { patternOf } from './pattern.js';
import type { ColumnRule, Layout } from './source-description.js';

/** One row or record of a file. Its columns have the names given in the source description. */
export interface SourceRow {
  /** The sheet or file that contains the row, or null if there is only one table. */
  readonly table: string | null;
  /** Returns the column's tidied text, or undefined if the row lacks it. */
  text(column: string): string | undefined;
  /** Returns the items of a column that holds a list. */
  list(column: string): readonly string[];
  /** Returns the cells whose header names a period, with that period. */
  periods(column: string): readonly { readonly period: string; readonly text: string; readonly at: string }[];
  /** Returns the cell's position, as a spreadsheet or an editor names it. */
  at(column: string): string;
}

/** The cells of one row of a sheet or text file, with the row's number. */
export interface GridRow {
  readonly number: number;
  readonly cells: readonly unknown[];
}

interface Rule {
  readonly from: readonly string[];
  readonly extract: RegExp | null;
  readonly lower: boolean;
  readonly optional: boolean;
}

function ruleOf(rule: ColumnRule): Rule {
  const { from, extract, lower, optional } =
    typeof rule === 'object' && 'from' in rule ? rule : { from: rule, extract: undefined, lower: false, optional: false };
  return {
    from: typeof from === 'string' ? [from] : from,
    extract: extract === undefined ? null : patternOf(extract),
    lower: lower === true,
    optional: optional === true,
  };
}

const isPattern = (text: string): boolean => text.length > 2 && text.startsWith('/') && text.endsWith('/');

function extracted(text: string, rule: Rule | undefined): string {
  const part = rule?.extract == null ? text : (rule.extract.exec(text)?.[1] ?? '');
  return rule?.lower === true ? part.toLowerCase() : part;
}

/** A column's position in a header. For a pattern of headers, it holds every match with its period. */
interface BoundColumn {
  readonly rule: Rule;
  readonly indices: readonly { readonly index: number; readonly period: string }[];
  readonly wide: boolean;
}
export interface Header {
  /** Number of the first row that holds data. */
  readonly dataFrom: number;
  readonly bound: ReadonlyMap<string, BoundColumn>;
  readonly titles: readonly string[];
}

const HEADER_WITHIN = 20;
export const ROWS_FOR_HEADER = HEADER_WITHIN + 1;
const isHxl = (cells: readonly string[]): boolean =>
  cells.some((cell) => /^#[a-z]/.test(cell)) && cells.every((cell) => cell === '' || /^#[a-z]/.test(cell));

function bind(rule: Rule, titles: readonly string[], tags: readonly string[]): BoundColumn | number {
  for (const from of rule.from) {
    if (isPattern(from)) {
      const pattern = patternOf(from.slice(1, -1));
      const indices = titles.flatMap((title, index) => {
        const match = pattern.exec(title);
        return match === null ? [] : [{ index, period: match[1] ?? '' }];
      });
      if (indices.length > 0) return { rule, indices, wide: true };
      continue;
    }
    const cells = from.startsWith('#') ? tags : titles;
    const indices = cells.flatMap((cell, index) => (cell === from ? [{ index, period: '' }] : []));
    if (indices.length === 1) return { rule, indices, wide: false };
    if (indices.length > 1) return indices.length;
  }
  return 0;
}

function tryHeader(
  layout: Layout,
  titles: readonly string[],
  tags: readonly string[],
): { bound: Map<string, BoundColumn>; problems: string[] } {
  const bound = new Map<string, BoundColumn>();
  const problems: string[] = [];
  for (const [name, column] of Object.entries(layout.columns)) {
    const rule = ruleOf(column);
    const found = bind(rule, titles, tags);
    if (typeof found === 'object') bound.set(name, found);
    else if (found > 1) problems.push(`has the column "${rule.from.join('" or "')}" ${String(found)} times`);
    else if (!rule.optional) problems.push(`has no column "${rule.from.join('" or "')}"`);
  }
  const expected = Object.values(layout.columns).map(String);
  if (layout.onlyThese === true && titles.join('\n') !== expected.join('\n'))
    problems.push(`must be ${expected.join(',')} and nothing else`);
  return { bound, problems };
}

/**
 * Finds the header among the first rows, skipping anything above it. It must hold every column of the layout, and an HXL row may follow it.
 */
export function findHeader(layout: Layout, first: readonly GridRow[], table: string | null): Header {
  let best: { row: number; problems: string[] } | undefined;
  for (const [index, row] of first.slice(0, HEADER_WITHIN).entries()) {
    const titles = row.cells.map(tidy);
    if (titles.every((title) => title === '')) continue;
    const below = first[index + 1]?.cells.map(tidy) ?? [];
    const tagged = isHxl(below);
    const { bound, problems } = tryHeader(layout, titles, tagged ? below : isHxl(titles) ? titles : []);
    if (problems.length === 0) return { bound, titles, dataFrom: tagged ? (first[index + 1]?.number ?? 0) + 1 : row.number + 1 };
    if (best === undefined || problems.length < best.problems.length) best = { row: row.number, problems };
  }
  const place = table === null ? '' : `${table}!`;
  if (best === undefined) throw refused(`${place}row 1`, 'header', 'the file is empty');
  const { row, problems } = best;
  throw new RefusedImport(
    problems.map((problem): ImportProblem => ({
      pointer: `${place}${table === null ? 'row ' : ''}${String(row)}`,
      rule: 'header',
      detail: `row ${String(row)} is nearest to a header and ${problem}`,
    })),
  );
}

/** Wraps a table row so that its cells can be read by column name. */
export function gridRow(header: Header, { number, cells }: GridRow, table: string | null, lettered: boolean): SourceRow {
  const place = (index: number): string => {
    if (lettered) return `${table === null ? '' : `${table}!`}${columnLetter(index)}${String(number)}`;
    return `${table === null ? '' : `${table}, `}row ${String(number)}, ${header.titles[index] ?? columnLetter(index)}`;
  };
  const of = (column: string) => header.bound.get(column);
  const tidied = new Map<number, string>();
  const at = (index: number): string => {
    let text = tidied.get(index);
    if (text === undefined) tidied.set(index, (text = tidy(cells[index])));
    return text;
  };
  const cell = (column: string): string | undefined => {
    const bound = of(column);
    const index = bound?.indices[0]?.index;
    return bound === undefined || index === undefined ? undefined : extracted(at(index), bound.rule);
  };
  return {
    table,
    text: cell,
    list: (column) => [cell(column) ?? ''].filter((text) => text !== ''),
    periods: (column) => (of(column)?.indices ?? []).map(({ index, period }) => ({ period, text: at(index), at: place(index) })),
    at: (column) => place(of(column)?.indices[0]?.index ?? 0),
  };
}

/** Returns every value at a path in a record. `*` matches each member of a list or object. */
export function valuesAt(record: unknown, path: string): readonly unknown[] {
  let found: unknown[] = [record];
  if (path === '') return found;
  for (const step of path.split('.')) {
    found = found.flatMap((value): unknown[] => {
      if (typeof value !== 'object' || value === null) return [];
      if (step === '*') return Object.values(value);
      return Object.hasOwn(value, step) ? [(value as Record<string, unknown>)[step]] : [];
    });
  }
  return found;
}

/** All records are held in memory at once. ReliefWeb returns 1 000 per response and has about 4 000 in all. */
const MAX_RECORDS = 20_000;

/** Returns the records of a JSON or XML document, with their positions. */
export function recordsAt(document: unknown, path: string): { readonly at: string; readonly record: unknown }[] {
  const each = path.endsWith('.*') ? path.slice(0, -2) : path;
  return valuesAt(document, each).flatMap((holder) => {
    const members =
      typeof holder === 'object' && holder !== null ? (Array.isArray(holder) ? holder.length : Object.keys(holder).length) : 0;
    if ((Array.isArray(holder) || path.endsWith('.*')) && members > MAX_RECORDS)
      throw refused(each, 'rows', `holds more than ${String(MAX_RECORDS)} records`);
    if (Array.isArray(holder)) return holder.map((record: unknown, index) => ({ at: `${each}[${String(index)}]`, record }));
    if (path.endsWith('.*') && typeof holder === 'object' && holder !== null)
      return Object.entries(holder).map(([name, record]) => ({ at: `${each}.${name}`, record: record as unknown }));
    return [{ at: each, record: holder }];
  });
}

/**
 * Wraps a record of a JSON or XML document as a row. In a `single` layout, a path that the record lacks is looked up in the whole document.
 */
export function treeRow(layout: Layout, { at, record }: { at: string; record: unknown }, document: unknown): SourceRow {
  const rules = new Map(Object.entries(layout.columns).map(([name, column]) => [name, ruleOf(column)]));
  const valuesOf = (column: string): readonly unknown[] | undefined => {
    const rule = rules.get(column);
    for (const path of rule?.from ?? []) {
      for (const root of layout.single === true ? [record, document] : [record]) {
        const values = valuesAt(root, path).flat();
        if (valuesAt(root, path).length > 0) return values;
      }
    }
    return undefined;
  };
  const text = (column: string): string | undefined => {
    const values = valuesOf(column);
    return values === undefined ? undefined : extracted(values.map(tidy).join(','), rules.get(column));
  };
  const place = (column: string): string => [at, rules.get(column)?.from[0] ?? column].filter((part) => part !== '').join(', ');
  return {
    table: null,
    text,
    // Non-text items are serialised so that they match no class. Only an empty list counts as empty.
    list: (column) => (valuesOf(column) ?? []).map((value) => (typeof value === 'string' ? tidy(value) : JSON.stringify(value))),
    periods: () => [],
    at: place,
  };
}

/** Lists a layout's required columns. */
export const requiredColumns = (layout: Layout): string[] =>
  Object.entries(layout.columns).flatMap(([name, column]) => (ruleOf(column).optional ? [] : [name]));
