import { dayOf, isDay } from '@safeguard/contracts';
import { refused } from '../import-format.js';
import { truncateText } from '../storable-text.js';
import type { DayForm } from './source-description.js';

const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December'];

/** Limits the combining marks on one letter, because normalisation sorts them in quadratic time. Unicode expects at most 30 (UAX 15). */
const MAX_MARKS = 100;
const TOO_MANY_MARKS = new RegExp(String.raw`(?<!\p{M})\p{M}{${String(MAX_MARKS + 1)}}`, 'u');

/**
 * Normalises a cell's text for comparison. Removes byte order marks and surrounding blanks, and collapses repeated or non-breaking blanks.
 */
export function tidy(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value !== 'string') return '';
  // This is a fast path, because a table has millions of cells and most are plain.
  if (/^[!-~]*$/.test(value)) return value;
  if (TOO_MANY_MARKS.test(value))
    throw refused('file', 'text', `${quoteCell(value)} has a letter with more than ${String(MAX_MARKS)} combining marks`);
  // A publisher that truncates a title can leave half an emoji.
  return value
    .replace(/\p{Surrogate}/gu, '\ufffd')
    .replace(/[\u00a0\u2007\u202f\ufeff\s]+/g, ' ')
    .trim()
    .normalize('NFC');
}

/** Parses a finite decimal number, or returns null. Commas are rejected, because they could be thousands separators or decimal commas. */
export function numberOf(text: string): number | null {
  if (!/^-?\d{1,15}(?:\.\d{1,20})?(?:e-\d{1,2})?$/.test(text)) return null;
  const value = Number(text);
  return Number.isFinite(value) ? value : null;
}

/**
 * Returns whether the text is a whole number, including forms such as 12.0. It rejects 5.000, which means five thousand in many countries.
 */
export const isCount = (text: string): boolean => /^\d+(?:\.0+)?$/.test(text) && !/^[1-9]\d{0,2}\.000$/.test(text);
export const COUNT_DESCRIPTION = 'a whole number that is not negative, without a thousands separator';

export function monthNumber(name: string): number {
  const at = MONTHS.findIndex((month) => month === name || month.slice(0, 3) === name);
  return at + 1;
}

const twoDigits = (value: number | string): string => String(value).padStart(2, '0');
const lastOfMonth = (year: number, month: number): string => dayOf(new Date(Date.UTC(year, month, 0)));

/**
 * Parses the day in a cell, or returns null. For a month, the form `month` gives its first day, and `month-name` (used for events) gives
 * its last day.
 */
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
      return match === null || month === 0 ? null : `${match[3] ?? ''}-${twoDigits(month)}-${twoDigits(match[1] ?? '')}`;
    }
    default:
      return form satisfies never;
  }
}

/** Letters of a spreadsheet's column. */
export function columnLetter(index: number): string {
  return index < 26 ? String.fromCharCode(65 + index) : columnLetter(Math.floor(index / 26) - 1) + columnLetter(index % 26);
}

/** Quotes the start of a cell for a problem message, enough to find it. */
export const quoteCell = (text: string): string => (text === '' ? 'nothing' : `"${truncateText(text, 40)}"`);
