import { format, getFormatDateInfo } from 'numfmt';
import type { SheetCell } from './cell-value.js';

/** A spreadsheet keeps 15 digits of a number, and turns the rest into zeros. */
const LOSES_DIGITS = 1e15;

/** The value of a cell as text, without its number format. */
export function storedText(cell: SheetCell): string {
  if (cell instanceof Date) return cell.toISOString().replace('T00:00:00.000Z', '');
  return typeof cell === 'object' ? (cell?.error ?? '') : String(cell);
}

function dateText(date: Date, code: string): string {
  // Times in a sheet have no zone.
  const written = date.toISOString().replace(/(T00:00:00)?\.\d+Z$/, '');
  // Formats in other alphabets are assumed to show the full date.
  if (!/y/i.test(code) || /[^ -~]/.test(code.replace(/"[^"]*"/g, ''))) return written;
  const { month, day } = getFormatDateInfo(code);
  return day ? written : written.slice(0, month ? 7 : 4);
}

function numberText(value: number, code: string): string {
  if (Math.abs(value) >= LOSES_DIGITS)
    return value
      .toExponential()
      .toUpperCase()
      .replace(/(\.\d{14})\d+/, '$1');
  const signs = code.replace(/"[^"]*"|\[[^\]]*\]|\\./g, '');
  if (signs.includes('%')) return `${String(Number((value * 100).toPrecision(15)))}%`;
  // Rounding and grouping are not applied, because they would lose digits or make the decimal mark ambiguous.
  const isPlain = code === '' || /general|standard|@|0[.,][0#]|#,#|e[+-]0/i.test(signs) || !Number.isInteger(value);
  return isPlain ? String(value) : format(code, value).trim();
}

/** Returns what a cell shows where the format changes its meaning: leading zeros, a prefix, a percentage, or a partial date. */
export function displayedText(cell: SheetCell, code: string): string {
  try {
    if (cell instanceof Date) return dateText(cell, code);
    return typeof cell === 'number' ? numberText(cell, code) : storedText(cell);
  } catch {
    // Falls back to the plain value, as a spreadsheet does when it cannot read a format.
    return storedText(cell);
  }
}
