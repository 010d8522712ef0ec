import { readWorkbook, RefusedWorkbook, tooLarge, zipEntries } from '@safeguard/uploads';
import type { SheetCell } from '@safeguard/uploads';
import { MAX_RECORD } from './csv-rows.loader.js';
import { RefusedFile } from './refused-file.js';

/** An archive says at its end what it holds, so it arrives whole; in memory, since on a disk it would lie unsealed. */
const MAX_BYTES = 20 * 1024 * 1024;
const MAX_ENTRIES = 500;
/** Any number of cells may refer to one long text: a few kilobytes then say gigabytes. */
const MAX_CHARACTERS = 160 * 1024 * 1024;

const broken = (detail: string): RefusedFile => new RefusedFile('xlsx', detail);

async function gathered(bytes: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of bytes) {
    size += chunk.length;
    if (size > MAX_BYTES) throw tooLarge(`a workbook may have ${String(MAX_BYTES / 1024 / 1024)} MB`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function textOf(cell: SheetCell): string {
  if (cell instanceof Date) return cell.toISOString().replace('T00:00:00.000Z', '');
  return typeof cell === 'object' ? (cell?.error ?? '') : String(cell);
}

async function* asText(rows: AsyncIterable<SheetCell[]>): AsyncGenerator<string[]> {
  let characters = 0;
  for await (const row of rows) {
    const cells = row.map(textOf);
    const size = cells.reduce((sum, text) => sum + text.length, 0);
    characters += size + cells.length;
    if (size > MAX_RECORD || characters > MAX_CHARACTERS) throw tooLarge('a row, or the table, holds more than a register may');
    yield cells;
  }
}

/**
 * Rows of the first sheet of a workbook, one at a time and each up to its last filled cell; every cell as text, dates as YYYY-MM-DD.
 * `onSheets` hears how many sheets it has.
 */
export async function* xlsxRows(file: AsyncIterable<Uint8Array>, onSheets?: (count: number) => void): AsyncGenerator<string[]> {
  try {
    const bytes = await gathered(file);
    const entries = [...zipEntries(bytes, broken, MAX_ENTRIES)];
    if (!entries.some(({ name }) => name === 'xl/workbook.xml')) throw broken('the file is no XLSX workbook');
    for await (const { isHidden, of, rows } of readWorkbook(bytes, entries)) {
      // It may be last month's register, while the sender looks at this month's.
      if (isHidden) throw broken('the first sheet is hidden, and only that would be read: delete it, or move it back');
      onSheets?.(of);
      yield* asText(rows);
      return;
    }
  } catch (error) {
    throw error instanceof RefusedWorkbook ? new RefusedFile(error.rule, error.message) : error;
  }
}
