import { dayOf, isDay } from '@safeguard/contracts';
import { refused } from '../import-format.js';
import { beginning } from '../storable-text.js';
import type { DayForm } from './source-description.js';

const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December'];

/** Normalising sorts the marks of a letter in quadratic time. Unicode reckons with 30 at most (UAX 15). */
const MOST_MARKS = 100;
const TOO_MANY_MARKS = new RegExp(String.raw`(?<!\p{M})\p{M}{${String(MOST_MARKS + 1)}}`, 'u');

/** Text of a cell as it is compared: without byte order mark, the blanks around it, and doubled or non-breaking blanks in it. */
export function tidy(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value !== 'string') return '';
  // Most cells are plain: nothing to tidy, and a table has millions of them.
  if (/^[!-~]*$/.test(value)) return value;
  if (TOO_MANY_MARKS.test(value))
    throw refused('file', 'text', `${shown(value)} has a letter with more than ${String(MOST_MARKS)} combining marks`);
  // Half an emoji is left where a publisher cuts a title short.
  return value
    .replace(/\p{Surrogate}/gu, '\ufffd')
    .replace(/[\u00a0\u2007\u202f\ufeff\s]+/g, ' ')
    .trim()
    .normalize('NFC');
}

/** A finite decimal number; null for everything else. A thousands separator or decimal comma is none: nobody knows which it is. */
export function numberOf(text: string): number | null {
  if (!/^-?\d{1,15}(?:\.\d{1,20})?(?:e-\d{1,2})?$/.test(text)) return null;
  const value = Number(text);
  return Number.isFinite(value) ? value : null;
}

/** A whole number, also as programs write it (12.0). Judged by its text: 5.000 is five thousand in half of the world. */
export const isCount = (text: string): boolean => /^\d+(?:\.0+)?$/.test(text) && !/^[1-9]\d{0,2}\.000$/.test(text);
export const A_COUNT = 'a whole number that is not negative, without a thousands separator';

export function monthNumber(name: string): number {
  const at = MONTHS.findIndex((month) => month === name || month.slice(0, 3) === name);
  return at + 1;
}

const two = (value: number | string): string => String(value).padStart(2, '0');
const lastOfMonth = (year: number, month: number): string => dayOf(new Date(Date.UTC(year, month, 0)));

/** The day a cell names; null when it names none. Of a month: `month` its first day, `month-name` (as an event is dated) its last. */
export function dayFrom(text: string, form: DayForm): string | null {
  const day = readDay(text, form);
  return day !== null && isDay(day) && day >= '1900-01-01' ? day : null;
}

function readDay(text: string, form: DayForm): string | null {
  switch (form) {
    case 'day':
      return /^(\d{4}-\d{2}-\d{2})(?:$|[T ])/.exec(text)?.[1] ?? null;
    case 'month':
      return /^\d{4}-\d{2}$/.test(text) ? `${text}-01` : null;
    case 'month-name': {
      const match = /^([A-Z][a-z]+) (\d{4})$/.exec(text);
      const month = monthNumber(match?.[1] ?? '');
      return match === null || month === 0 ? null : lastOfMonth(Number(match[2]), month);
    }
    case 'http-date': {
      const match = /^(?:[A-Z][a-z]{2}, )?(\d{1,2}) ([A-Z][a-z]{2}) (\d{4})/.exec(text);
      const month = monthNumber(match?.[2] ?? '');
      return match === null || month === 0 ? null : `${match[3] ?? ''}-${two(month)}-${two(match[1] ?? '')}`;
    }
    default:
      return form satisfies never;
  }
}

/** Letters of a spreadsheet's column. */
export function columnLetter(index: number): string {
  return index < 26 ? String.fromCharCode(65 + index) : columnLetter(Math.floor(index / 26) - 1) + columnLetter(index % 26);
}

/** What a problem shows of a cell: enough to find it, never a whole text. */
export const shown = (text: string): string => (text === '' ? 'nothing' : `"${beginning(text, 40)}"`);
