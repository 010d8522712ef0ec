import { CTDC_COLUMNS } from './ctdc-columns.js';
import { HTCDS_COLUMNS } from './htcds-columns.js';
import { cellKey } from './import-codes.js';
import { OWN_COLUMNS } from './own-columns.js';
import type { Column } from './row-draft.js';

const COLUMNS = new Map(
  [...OWN_COLUMNS, ...CTDC_COLUMNS, ...HTCDS_COLUMNS].flatMap((column) =>
    [column.name, ...(column.aliases ?? [])].map((name) => [cellKey(name), column] as const),
  ),
);

export function columnNamed(cell: string): Column | undefined {
  return COLUMNS.get(cellKey(cell));
}

export type HeaderProblem = { readonly rule: string; readonly detail: string };

/** Where each understood column stands, and what the file should know about the others. */
export interface Header {
  readonly columns: readonly { readonly column: Column; readonly title: string; readonly index: number }[];
  /** With the columns that are not read. */
  readonly width: number;
  readonly warnings: readonly string[];
}

const filled = (row: readonly string[]): string[] => row.filter((cell) => cell.trim() !== '');

/** "Stateless" and "Threats received" name columns, and may be said of a person too; `prs_Gender` and `fileNumber` are not. */
export const isSurelyHeader = (row: readonly string[]): boolean =>
  row.filter((cell) => /_|[a-z][A-Z]/.test(cell) && columnNamed(cell) !== undefined).length > 1 &&
  !row.some((cell) => /\d{4}|@/.test(cell));

/**
 * The first of these rows that names most columns we understand; -1 when none does, or when it may be a person's row below a header
 * that nobody understands: she and all above her would be lost.
 */
export function headerAt(rows: readonly (readonly string[])[]): number {
  const counts = rows.map((row) => row.filter((cell) => cell !== '' && columnNamed(cell) !== undefined).length);
  const most = Math.max(0, ...counts);
  if (most === 0) return -1;
  const at = counts.indexOf(most);
  const titles = filled(rows[at] ?? []);
  const mayBePerson = most < titles.length && !isSurelyHeader(titles);
  return mayBePerson && rows.slice(0, at).some((above) => filled(above).length >= titles.length) ? -1 : at;
}

/** Reads a header row. Two columns of one meaning are refused: which of them counts would be a guess. */
export function readHeader(row: readonly string[]): Header | HeaderProblem {
  const columns = row.flatMap((title, index) => {
    const column = title === '' ? undefined : columnNamed(title);
    return column === undefined ? [] : [{ column, title, index }];
  });
  const twice = columns.filter(({ column }, at) => columns.findIndex((other) => other.column === column) !== at).map(({ title }) => title);
  if (twice.length > 0) return { rule: 'duplicate-column', detail: `column ${twice.join(', ')} is there twice` };
  // Warnings are kept unsealed: what may be a person's row is not quoted.
  const isQuoted = isSurelyHeader(row);
  const unknown = row.flatMap((title, index) =>
    title === '' || columnNamed(title) !== undefined ? [] : [isQuoted ? title.slice(0, 60) : `#${String(index + 1)}`],
  );
  return { columns, width: row.length, warnings: unknown.length === 0 ? [] : [`not understood and not read: ${unknown.join(', ')}`] };
}

/** Whether a row under the header repeats it in words, as the publisher's templates do: most of its cells are the labels. */
export function isLabelRow(header: Header, row: readonly string[]): boolean {
  const labelled = header.columns.filter(({ column, index }) => column.label !== undefined && (row[index] ?? '') !== '');
  const labels = new Set(header.columns.flatMap(({ column }) => (column.label === undefined ? [] : [cellKey(column.label)])));
  const matching = labelled.filter(({ index }) => labels.has(cellKey(row[index] ?? '')));
  return matching.length >= 2 && matching.length * 2 > labelled.length;
}

/** Labels that stand over another column than their own; the names in the header row decide (the publisher's template has five). */
export function misplacedLabels(header: Header, row: readonly string[]): string[] {
  const known = new Set(header.columns.flatMap(({ column }) => (column.label === undefined ? [] : [cellKey(column.label)])));
  return header.columns
    .filter(({ column, index }) => {
      const cell = cellKey(row[index] ?? '');
      return column.label !== undefined && known.has(cell) && cell !== cellKey(column.label);
    })
    .map(({ title }) => title);
}
