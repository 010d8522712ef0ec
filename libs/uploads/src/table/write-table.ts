import Papa from 'papaparse';
import writeXlsx from 'write-excel-file/node';

export const XLSX_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

/** Matches text that a spreadsheet would treat as a formula, even if the text already starts with apostrophes. */
const FORMULA = /^'*\s*[=+\-@\t\r＝＋－＠]/;

export const withoutFormulaGuard = (cell: string): string => (cell.startsWith("'") && FORMULA.test(cell) ? cell.slice(1) : cell);

/**
 * Quotes cells that contain a semicolon or tab. Where semicolons are the list separator, Excel would start a new cell, and so a formula,
 * after an unquoted semicolon.
 */
const quotes = (cell: string): boolean => /[;\t]/.test(cell);

/** CSV with the byte order mark by which Excel recognises UTF-8. An apostrophe keeps a cell from being a formula; `readTable` removes it. */
export const writeCsv = (rows: readonly (readonly string[])[]): string =>
  `\ufeff${Papa.unparse([...rows], { escapeFormulae: FORMULA, quotes })}\r\n`;

export type WrittenCell = string | number | Date | null;

/** A workbook of one sheet. Text is stored and formatted as text, so it keeps leading zeros and never becomes a formula. */
export function writeWorkbook(header: readonly string[], rows: readonly (readonly WrittenCell[])[]): Promise<Buffer> {
  const cellOf = (value: WrittenCell) => {
    if (value instanceof Date) return { value, type: Date, format: 'yyyy-mm-dd' };
    return typeof value === 'number' ? { value, type: Number } : { value: value ?? '', type: String, format: '@' };
  };
  const data = [header.map((value) => ({ value, type: String, fontWeight: 'bold' as const })), ...rows.map((row) => row.map(cellOf))];
  const columns = header.map((title) => ({ width: Math.max(20, title.length + 2) }));
  return writeXlsx(data, { columns, stickyRowsCount: 1 }).toBuffer();
}

export interface TextSheet {
  readonly name: string;
  /** The width of each column in characters, by its title. */
  readonly columns: Readonly<Record<string, number>>;
  readonly rows: readonly (readonly string[])[];
}

/** A workbook of long texts, which wrap within their cells. */
export function writeTextSheets(sheets: readonly TextSheet[]): Promise<Buffer> {
  const cellOf = (value: string) => ({ value, type: String, format: '@', wrap: true, alignVertical: 'top' as const });
  return writeXlsx(
    sheets.map(({ name, columns, rows }) => ({
      sheet: name,
      data: [
        Object.keys(columns).map((title) => ({ ...cellOf(title), fontWeight: 'bold' as const })),
        ...rows.map((row) => row.map(cellOf)),
      ],
      columns: Object.values(columns).map((width) => ({ width })),
      stickyRowsCount: 1,
    })),
  ).toBuffer();
}
