import type { ReadingContext } from '../../registration/create/read-return.js';
import { csvRows } from './csv-rows.loader.js';
import type { Cells } from './csv-rows.loader.js';
import { charsetOf } from './decode-text.loader.js';
import { columnNamed, headerAt, isLabelRow, misplacedLabels, readHeader } from './import-columns.js';
import type { Header } from './import-columns.js';
import { jsonLines } from './json-lines.loader.js';
import { isBlank, readJsonRow, readTableRow } from './read-row.js';
import type { RowResult } from './read-row.js';
import { RefusedFile } from './refused-file.js';
import { xlsxRows } from './xlsx-rows.loader.js';

export const IMPORT_FORMATS = {
  'text/csv': 'csv',
  'application/csv': 'csv',
  'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet': 'xlsx',
  'application/x-ndjson': 'jsonl',
  'application/jsonl': 'jsonl',
} as const;
export const IMPORT_CONTENT_TYPES = Object.keys(IMPORT_FORMATS);
export type ImportFormat = (typeof IMPORT_FORMATS)[keyof typeof IMPORT_FORMATS];

/** A row of a file, read: what it says in one form (`canonical`), so that the same row is known again, and what came of it. */
export interface ImportRow {
  readonly row: number;
  readonly canonical: string;
  readonly result: RowResult;
}

/** A remark about the file as a whole, besides its rows. */
export interface ImportWarning {
  readonly warning: string;
}

const HEADER_WITHIN = 10;
const MAX_PROBLEMS_A_ROW = 40;

/** Rows wait in batches, and one line can have tens of thousands of problems. */
const cut = (result: RowResult): RowResult => ('refused' in result ? { refused: result.refused.slice(0, MAX_PROBLEMS_A_ROW) } : result);

export function formatOf(contentType: string): ImportFormat {
  const essence = contentType.split(';', 1)[0]?.trim().toLowerCase() ?? '';
  const format = IMPORT_FORMATS[essence as keyof typeof IMPORT_FORMATS] as ImportFormat | undefined;
  if (format === undefined) throw new RefusedFile('content-type', `must be one of ${IMPORT_CONTENT_TYPES.join(', ')}`);
  return format;
}

const canonicalOf = (header: Header, cells: readonly string[]): string =>
  JSON.stringify(
    header.columns
      .map(({ column, index }) => [column.name, (cells[index] ?? '').trim()] as const)
      .filter(([, cell]) => cell !== '')
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );

/** Names of members in one order, at every depth. */
function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, member]) => [name, ordered(member)]),
  );
}

/** A row with more or fewer cells than the header has columns has slipped, and one with a stray quotation mark may have. */
function slipped(width: number, cells: Cells): RowResult | undefined {
  if (cells.hasStrayQuote === true)
    return {
      refused: [{ column: '', rule: 'stray-quote', detail: 'must have quotation marks around whole cells only, and doubled within them' }],
    };
  const extra = cells.slice(width).some((cell) => cell.trim() !== '');
  if (!extra && cells.length >= width) return undefined;
  return { refused: [{ column: '', rule: 'column-count', detail: `must have ${String(width)} cells as the header has` }] };
}

function headerOf(first: readonly string[][]): { header: Header; at: number } {
  const at = headerAt(first);
  if (at < 0 && first.flat().some((cell) => columnNamed(cell) !== undefined)) {
    throw new RefusedFile('header', 'the row that names columns may be about a person: if it is the header, remove the rows above it', 1);
  }
  if (at < 0) throw new RefusedFile('header', 'no row at the top names columns of HTCDS, CTDC or the fact vocabulary', 1);
  const read = readHeader((first[at] ?? []).map((cell) => cell.trim()));
  if ('rule' in read) throw new RefusedFile(read.rule, read.detail, at + 1);
  return { header: read, at };
}

async function* tableRows(
  rows: AsyncGenerator<Cells>,
  maySlip: boolean,
  context: ReadingContext,
): AsyncGenerator<ImportRow | ImportWarning> {
  const first: Cells[] = [];
  while (first.length < HEADER_WITHIN) {
    const next = await rows.next();
    if (next.done === true) break;
    first.push(next.value);
  }
  const { header, at } = headerOf(first);
  const titles = first[at] ?? [];
  if (first.slice(0, at).flat().join('').trim() !== '') yield { warning: `rows above the header in row ${String(at + 1)} are not read` };
  for (const warning of header.warnings) yield { warning };
  const remarks = { nameless: false };
  const read = (cells: Cells, row: number): ImportRow | undefined => {
    if (isBlank(header, cells)) return undefined;
    const refusal = maySlip ? slipped(header.width, cells) : undefined;
    remarks.nameless ||= refusal === undefined && cells.some((cell, index) => index > 0 && cell.trim() !== '' && !titles[index]?.trim());
    return { row, canonical: canonicalOf(header, cells), result: refusal ?? cut(readTableRow(header, cells, context)) };
  };
  let row = at + 1;
  for (const cells of first.slice(at + 1)) {
    row += 1;
    if (row === at + 2 && isLabelRow(header, cells)) {
      const misplaced = misplacedLabels(header, cells);
      if (misplaced.length > 0) {
        yield {
          warning: `labels of row ${String(row)} stand over other columns (${misplaced.join(', ')}): the names of row ${String(at + 1)} count`,
        };
      }
      continue;
    }
    const entry = read(cells, row);
    if (entry !== undefined) yield entry;
  }
  for await (const cells of rows) {
    row += 1;
    const entry = read(cells, row);
    if (entry !== undefined) yield entry;
  }
  if (remarks.nameless) yield { warning: 'cells under columns without a name are not read' };
}

/** Further sheets are no reason to refuse: the publisher's template has three. */
async function* sheetRows(bytes: AsyncIterable<Uint8Array>, context: ReadingContext): AsyncGenerator<ImportRow | ImportWarning> {
  let sheets = 1;
  const rows = xlsxRows(bytes, (count) => (sheets = count));
  try {
    yield* tableRows(rows, false, context);
  } finally {
    // Where the header is refused nobody asks for more rows, and the next workbook waits for this reader.
    await rows.return(undefined);
  }
  if (sheets > 1) yield { warning: `only the first of ${String(sheets)} sheets is read` };
}

async function* lineRows(bytes: AsyncIterable<Uint8Array>, charset: string, context: ReadingContext): AsyncGenerator<ImportRow> {
  for await (const { row, line } of jsonLines(bytes, charset)) {
    if ('unreadable' in line)
      yield { row, canonical: '', result: { refused: [{ column: '', rule: 'json', detail: 'must be one JSON object' }] } };
    else yield { row, canonical: JSON.stringify(ordered(line.value)), result: cut(readJsonRow(line.value, context)) };
  }
}

/** Reads a file row by row: memory does not grow with it. `RefusedFile` when it is not what it claims to be. */
export function importRows(
  bytes: AsyncIterable<Uint8Array>,
  contentType: string,
  context: ReadingContext,
): AsyncGenerator<ImportRow | ImportWarning> {
  const charset = charsetOf(contentType);
  switch (formatOf(contentType)) {
    case 'csv':
      return tableRows(csvRows(bytes, charset), true, context);
    case 'xlsx':
      return sheetRows(bytes, context);
    case 'jsonl':
      return lineRows(bytes, charset, context);
  }
}
