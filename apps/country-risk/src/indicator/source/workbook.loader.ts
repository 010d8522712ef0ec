import { readWorkbook, UNREADABLE, workbookParts } from '@safeguard/uploads';
import type { WorkbookReader, ZipEntry } from '@safeguard/uploads';
import { refused } from '../import-format.js';
import type { RefusedImport } from '../import-format.js';

export type Cell = string | number | boolean | null;
/** Sheet name → rows of cells; dates as `YYYY-MM-DD…`. */
export type Sheets = ReadonlyMap<string, readonly (readonly Cell[])[]>;

const MOST_CELLS_BYTES = 24 * 1024 * 1024;
const tooLarge = (): RefusedImport => refused('file', 'xlsx-size', 'the workbook needs more memory or time than an indicator table may');

/** Answers a sheet's name and then each of its rows, so that neither side holds a sheet as one text. */
const EVERY_SHEET: WorkbookReader = {
  // The largest publisher's workbook at hand is read with 32 MB of heap. A process dies well above its limit: the file and its text lie
  // outside the heap, and a row that outgrows the heap is copied before that is noticed.
  limits: ['--max-old-space-size=96', '--max-semi-space-size=2'],
  program: `
async function* answers(library, book) {
  for (const { sheet, data } of await library.default(book)) {
    yield String(sheet);
    yield* data;
  }
}`,
  refusal: (code) => (code === UNREADABLE ? refused('file', 'xlsx', 'the workbook cannot be read') : tooLarge()),
};

function sheetsOf(lines: Buffer): Sheets {
  const sheets = new Map<string, Cell[][]>();
  let rows: Cell[][] = [];
  for (let at = 0, end = lines.indexOf('\n'); end !== -1; at = end + 1, end = lines.indexOf('\n', at)) {
    const line = JSON.parse(lines.toString('utf8', at, end)) as string | Cell[];
    if (typeof line === 'string') {
      rows = [];
      sheets.set(line, rows);
    } else rows.push(line);
  }
  return sheets;
}

/** Every sheet of a workbook whose archive has these entries. */
export async function readSheets(bytes: Buffer, entries: readonly ZipEntry[]): Promise<Sheets> {
  const pieces: Buffer[] = [];
  let size = 0;
  for await (const piece of readWorkbook(bytes, workbookParts(entries), EVERY_SHEET)) {
    size += piece.length;
    if (size > MOST_CELLS_BYTES) throw tooLarge();
    pieces.push(piece);
  }
  return sheetsOf(Buffer.concat(pieces));
}
