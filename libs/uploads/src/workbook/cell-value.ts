import { isDay } from '@safeguard/contracts';
import { unreadable } from './refused-workbook.js';

/**
 * `null` is an empty cell. `error` is a formula that failed (`#REF!`) or was saved without its result (`#N/A`), or an invalid date. Texts
 * are trimmed.
 */
export type SheetCell = string | number | boolean | Date | { readonly error: string } | null;

export interface NumberFormat {
  readonly isDate: boolean;
  /** Empty for a built-in format that shows the whole value. */
  readonly code: string;
}

/** The data that the cells of all sheets refer to. */
export interface Shared {
  readonly texts: readonly string[];
  /** Indexed by style number. */
  readonly formats: readonly NumberFormat[];
  readonly countsFrom1904: boolean;
}

/** A cell as the sheet stores it (ECMA-376 part 1, 18.3.1.4). */
export interface WrittenCell {
  readonly type: string;
  readonly style: number;
  hasFormula: boolean;
  value?: string;
}

const DAY_SECONDS = 86_400;
/** The serial number of 1 January 1970. */
const UNIX_DAY = { from1900: 25_569, from1904: 24_107 };
/** The built-in formats that show a date or a time, including those of East Asia and Thailand (18.8.30). */
const BUILT_IN_DATES = [
  [14, 22],
  [27, 36],
  [45, 47],
  [50, 58],
  [71, 81],
] as const;

/** Whether a number format shows a date. Decides by the format's id, and by its code if the workbook defines one. */
export function isDateFormat(id: number, code = ''): boolean {
  const signs = code.toLowerCase().replace(/"[^"]*"|[\\_*].|\[(?![hms]+\])[^[\]]*\]|am\/pm|a\/p|(?<=s\]?)[.,]0+/g, ' ');
  if (BUILT_IN_DATES.some(([first, last]) => id >= first && id <= last)) return !/[0#]/.test(signs);
  return signs.split(';').some((section) => /[dmyhs]/.test(section) && !/[0#?%]|[^\P{sc=Latin}dmyhsea]/u.test(section));
}

/** Decodes escapes such as `_x000D_`, which stand for characters that XML cannot hold (22.9.2.19). */
export const plainText = (text: string): string =>
  text.replace(/_x([\da-fA-F]{4})_/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16))).trim();

/** An invalid date, such as a telephone number in a date cell. It fails only its own row. */
const NO_DATE = { error: '#VALUE!' };
const valid = (date: Date): SheetCell => (Number.isNaN(date.getTime()) ? NO_DATE : date);

/** A time without a zone is read as the sheet shows it, whatever the server's zone. */
const writtenDate = (value: string): SheetCell =>
  isDay(value.slice(0, 10)) ? valid(new Date(/T[\d:.]+$/.test(value) ? `${value}Z` : value)) : NO_DATE;

function numberOrDate(value: string, style: number, { formats, countsFrom1904 }: Shared): SheetCell {
  const number = Number(value);
  const isDate = formats[style]?.isDate ?? (style === 0 ? false : undefined);
  if (!Number.isFinite(number) || isDate === undefined) throw unreadable('a cell holds no number, or one of an unknown format');
  // Rounds to whole seconds. A time is stored as an inexact fraction of a day, so 09:10 may be stored as slightly less.
  const seconds = Math.round((number - UNIX_DAY[countsFrom1904 ? 'from1904' : 'from1900']) * DAY_SECONDS);
  return isDate ? valid(new Date(seconds * 1_000)) : number;
}

/** Throws `RefusedTable` for a cell that it does not understand, instead of treating it as empty. */
export function cellValue({ type, style, hasFormula, value }: WrittenCell, shared: Shared): SheetCell {
  // An empty value is a formula's result only in a text cell.
  if (hasFormula && (value === undefined || (value === '' && type !== 'str'))) return { error: '#N/A' };
  if (value === undefined || value.trim() === '') return type === 'e' ? { error: '#N/A' } : null;
  switch (type) {
    case 'n':
      return numberOrDate(value, style, shared);
    case 's': {
      const text = shared.texts[Number(value)];
      if (text === undefined) throw unreadable('a cell refers to a text that is not there');
      return text === '' ? null : text;
    }
    case 'str':
    case 'inlineStr':
      return plainText(value) || null;
    case 'b':
      if (!['0', '1'].includes(value)) throw unreadable('a cell is neither true nor false');
      return value === '1';
    case 'd':
      return writtenDate(value);
    case 'e':
      return { error: value };
    default:
      throw unreadable('a cell is of an unknown type');
  }
}
