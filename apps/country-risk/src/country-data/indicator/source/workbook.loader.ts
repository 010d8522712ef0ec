import { readWorkbook, RefusedTable, tooLarge } from '@safeguard/uploads';
import type { SheetCell, ZipEntry } from '@safeguard/uploads';
import { refused } from '../import-format.js';

export type Cell = string | number | boolean | null;
/** Maps each sheet name to its rows. Each row ends at its last non-empty cell. Dates are formatted as `YYYY-MM-DD…`. */
export type Sheets = ReadonlyMap<string, readonly (readonly Cell[])[]>;

/** All sheets are held in memory, because they are checked against each other. This limits their approximate size in bytes. */
const MAX_BYTES = 64 * 1024 * 1024;
const ROW_BYTES = 128;
const bytesOf = (cell: Cell): number => 16 + (typeof cell === 'string' ? 2 * cell.length : 0);

/** A formula error yields no value. */
const cellOf = (cell: SheetCell): Cell => (cell instanceof Date ? cell.toISOString() : typeof cell === 'object' ? null : cell);

/** The part of a large workbook that a source needs. */
export interface SheetSelection {
  readonly sheets: readonly string[];
  readonly firstColumns?: number;
  /** Other sheets are not read. */
  readonly isExclusive?: boolean;
}

/** Reads the sheets of a workbook from its archive entries. */
export async function readSheets(entries: readonly ZipEntry[], selection?: SheetSelection): Promise<Sheets> {
  const sheets = new Map<string, Cell[][]>();
  let size = 0;
  try {
    for await (const sheet of readWorkbook(entries)) {
      const { name } = sheet;
      const isSelected = selection?.sheets.includes(name) === true;
      if (!isSelected && selection?.isExclusive === true) continue;
      const held: Cell[][] = [];
      sheets.set(name, held);
      for await (const row of sheet.values()) {
        const cells = (isSelected ? row.slice(0, selection.firstColumns) : row).map(cellOf);
        size += cells.reduce<number>((sum, cell) => sum + bytesOf(cell), ROW_BYTES);
        if (size > MAX_BYTES) throw tooLarge('the workbook holds more than an indicator table may');
        held.push(cells);
      }
    }
  } catch (error) {
    throw error instanceof RefusedTable ? refused('file', error.rule, error.message) : error;
  }
  return sheets;
}
