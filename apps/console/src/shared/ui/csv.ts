import Papa from 'papaparse';

/**
 * Matches text that a spreadsheet would treat as a formula, but not a negative number with a decimal comma. The server's table reader
 * removes the added apostrophe again.
 */
const FORMULA = /^(?!-\d+,\d+$)'*\s*[=+\-@\t\r＝＋－＠]/;

/**
 * CSV as Excel on this computer expects it: with the byte order mark of UTF-8, and with semicolons where the decimal mark is a comma.
 * No text becomes a formula.
 */
export function csvOf(rows: readonly (readonly (string | number)[])[], locale = navigator.language): string {
  const hasDecimalComma = (1.5).toLocaleString(locale).includes(',');
  const localised = (cell: string | number): string | number =>
    hasDecimalComma && typeof cell === 'number' && !Number.isInteger(cell) ? String(cell).replace('.', ',') : cell;
  const text = Papa.unparse(
    rows.map((row) => row.map(localised)),
    { delimiter: hasDecimalComma ? ';' : ',', escapeFormulae: FORMULA, quotes: (cell) => /[;\t]/.test(String(cell)) },
  );
  return `\uFEFF${text}\r\n`;
}
