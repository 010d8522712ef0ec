import { setImmediate } from 'node:timers/promises';
import type { ZipEntry } from '../zip-entries.js';
import { cellValue } from './cell-value.js';
import type { Shared, SheetCell, WrittenCell } from './cell-value.js';
import { tooLarge, unreadable } from './refused-workbook.js';
import { parseInPieces } from './xml-part.js';
import type { Attributes, XmlListener } from './xml-part.js';

/** The size of the largest spreadsheet. */
const MAX_ROWS = 1_048_576;
const MAX_COLUMNS = 16_384;
/** The maximum characters in a row itself, not counting the shared texts that it refers to. */
const LONGEST_ROW = 1024 * 1024;
/** How much is read before yielding to other work. A few bytes can produce a row of thousands of cells, or a million empty rows. */
const CELLS_AT_A_TIME = 50_000;
const EMPTY_ROWS_AT_A_TIME = 5_000;

/** Holds only filled cells, by column from 1, because one chunk may contain thousands of rows with a cell in the last column. */
export interface FilledRow {
  readonly number: number;
  readonly isHidden?: boolean;
  readonly cells: (readonly [column: number, value: SheetCell, style: number])[];
}

const misplaced = (): Error => unreadable('a cell holds something where its type has no value');
const outOfOrder = (): Error => unreadable('its rows or cells are out of order');

export function columnOf(letters: string): number {
  let column = 0;
  for (let at = 0; at < letters.length; at += 1) column = column * 26 + letters.charCodeAt(at) - 64;
  return column;
}

/** Collects rows. A row or cell without a stated position follows the previous one. */
class RowCollector implements XmlListener {
  readonly finished: FilledRow[] = [];
  private row: FilledRow | undefined;
  private cell: WrittenCell | undefined;
  private rowNumber = 0;
  private column = 0;
  private characters = 0;
  private isInValue = false;
  /** The open tag inside a cell that is being skipped, because its content is not the cell's value. */
  private skippedTag: string | undefined;
  private isInData = false;

  constructor(private readonly shared: Shared) {}

  open(name: string, attribute: Attributes): void {
    if (name === 'sheetData') this.isInData = true;
    else if (!this.isInData) return;
    else if (name === 'row') this.beginRow(attribute('r'), ['1', 'true'].includes(attribute('hidden') ?? ''));
    else if (name === 'c') this.beginCell(attribute);
    else if (this.cell !== undefined) this.openInCell(name, this.cell);
  }

  text(read: () => string): void {
    if (this.cell === undefined || this.skippedTag !== undefined) return;
    const text = read();
    if ((this.characters += text.length) > LONGEST_ROW) throw tooLarge('a row of the workbook holds too much text');
    if (this.isInValue) this.cell.value = (this.cell.value ?? '') + text;
    else if (text.trim() !== '') throw misplaced();
  }

  close(name: string): void {
    this.isInValue = false;
    if (name === 'sheetData') this.isInData = false;
    else if (name === this.skippedTag) this.skippedTag = undefined;
    else if (name === 'c' && this.cell !== undefined) {
      const value = cellValue(this.cell, this.shared);
      if (value !== null) this.row?.cells.push([this.column, value, this.cell.style]);
      this.cell = undefined;
    } else if (name === 'row' && this.row !== undefined) {
      if (this.row.cells.length > 0) this.finished.push(this.row);
      this.row = undefined;
    }
  }

  private openInCell(name: string, cell: WrittenCell): void {
    if (this.skippedTag !== undefined) return;
    if (name === 'f') cell.hasFormula = true;
    if (['f', 'rPh', 'extLst'].includes(name)) this.skippedTag = name;
    if (name !== (cell.type === 'inlineStr' ? 't' : 'v')) return;
    if (name === 'v' && cell.value !== undefined) throw misplaced();
    this.isInValue = true;
    cell.value ??= '';
  }

  private beginRow(stated: string | undefined, isHidden: boolean): void {
    const number = stated === undefined ? this.rowNumber + 1 : Number(stated);
    if (this.row !== undefined || !Number.isInteger(number) || number <= this.rowNumber) throw outOfOrder();
    if (number > MAX_ROWS) throw tooLarge('the workbook has more rows than a sheet may');
    this.row = { number, isHidden, cells: [] };
    this.rowNumber = number;
    this.column = 0;
    this.characters = 0;
  }

  private beginCell(attribute: Attributes): void {
    const stated = attribute('r');
    const [, letters = '', row] = /^([A-Z]{1,9})(\d+)$/.exec(stated ?? '') ?? [];
    const column = stated === undefined ? this.column + 1 : columnOf(letters);
    const isInItsRow = this.row !== undefined && (stated === undefined || Number(row) === this.rowNumber);
    if (!isInItsRow || this.cell !== undefined || column <= this.column) throw outOfOrder();
    if (column > MAX_COLUMNS) throw tooLarge('the workbook has more columns than a sheet may');
    this.column = column;
    this.cell = { type: attribute('t') ?? 'n', style: Number(attribute('s') ?? 0), hasFormula: false };
  }
}

function withGaps({ cells }: FilledRow): SheetCell[] {
  const row = new Array<SheetCell>(cells.at(-1)?.[0] ?? 0).fill(null);
  for (const [column, value] of cells) row[column - 1] = value;
  return row;
}

/** Yields the non-empty rows on demand. */
export async function* filledRows(part: ZipEntry, shared: Shared): AsyncGenerator<FilledRow> {
  const collector = new RowCollector(shared);
  let sincePause = 0;
  for await (const _ of parseInPieces(part, collector)) {
    for (const filled of collector.finished.splice(0)) {
      if ((sincePause += filled.cells.at(-1)?.[0] ?? 0) > CELLS_AT_A_TIME) sincePause = await setImmediate(0);
      yield filled;
    }
  }
}

/** Yields every row from the first to the last non-empty one, each up to its last filled cell. */
export async function* sheetRows(rows: AsyncIterable<FilledRow>): AsyncGenerator<SheetCell[]> {
  let given = 0;
  for await (const filled of rows) {
    while ((given += 1) < filled.number) {
      if (given % EMPTY_ROWS_AT_A_TIME === 0) await setImmediate();
      yield [];
    }
    yield withGaps(filled);
  }
}
