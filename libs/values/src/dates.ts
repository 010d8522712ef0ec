import { LANGUAGES } from '@safeguard/contracts';
import { fold, lazy, plainText } from './text.js';

export const DATE_ORDERS = ['day-first', 'month-first'] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

export interface ParsedDate {
  /** `YYYY-MM-DD`, or `YYYY-MM` or `YYYY` where the rest is not known. */
  readonly date: string;
  /** What had to be assumed. The caller must tell the user. */
  readonly assumed?: 'century' | 'serial-number' | 'time-zone';
}

/** `ambiguous`: the text is a different date in each order, and no order was given. */
export type DateResult = ParsedDate | { readonly problem: 'ambiguous' | 'not-a-date' };

export interface DateOptions {
  readonly order?: DateOrder | undefined;
  /** A two-digit year is read as the latest matching year up to this year. If this option is absent, two-digit years are rejected. */
  readonly latestYear?: number;
  /** Reads five digits as a spreadsheet's day number. */
  readonly serialNumbers?: boolean;
}

const NOT_A_DATE = { problem: 'not-a-date' } as const;
const TIME = /(?:t|,? )(\d\d?):(\d\d)(?::\d\d(?:[.,]\d+)?)?(?: ?[ap]m)?(?: ?(z|utc|gmt|[+-]\d\d(?::?\d\d)?))?$/;
const UNKNOWN_PART = /^(0{1,2}|x{2}|\?{2}|_{2})$/;
const FILLERS = new Set(['de', 'del', 'of', 'the', 'st', 'nd', 'rd', 'th', 'er', 'г', 'года', 'р', 'року']);
/** Arabic has different month names in the Levant and the Maghreb. */
const LOCALES = [...LANGUAGES, 'en-GB', 'de-AT', 'it', 'pt', 'ar-SY', 'ar-DZ', 'ar-MA'];

const wordsOf = (text: string): string[] => text.match(/\p{L}+/gu) ?? [];

/**
 * Month names from CLDR, in their standalone form and as inflected after a day number. A name that means different months in two languages
 * is omitted.
 */
const monthNames = lazy(() => {
  const months = new Map<string, number | undefined>([['mrz', 3]]);
  const add = (name: string, month: number): void =>
    void months.set(name, (months.has(name) ? months.get(name) : month) === month ? month : undefined);
  for (const locale of LOCALES) {
    for (const options of [
      { month: 'long' },
      { month: 'short' },
      { month: 'long', day: 'numeric' },
      { month: 'short', day: 'numeric' },
    ] as const) {
      const format = new Intl.DateTimeFormat(locale, { ...options, timeZone: 'UTC', calendar: 'gregory' });
      for (let month = 1; month <= 12; month += 1) {
        const name = format.formatToParts(Date.UTC(2001, month - 1, 15)).find(({ type }) => type === 'month')?.value ?? '';
        add(wordsOf(fold(name)).join(''), month);
      }
    }
  }
  months.delete('');
  return months;
});

const weekdays = lazy(
  () =>
    new Set(
      LANGUAGES.flatMap((locale) =>
        (['long', 'short'] as const).flatMap((weekday) => {
          const format = new Intl.DateTimeFormat(locale, { weekday, timeZone: 'UTC' });
          return [1, 2, 3, 4, 5, 6, 7].map((day) => wordsOf(fold(format.format(Date.UTC(2001, 0, day)))).join(''));
        }),
      ),
    ),
);

const two = (value: string | number): string => String(value).padStart(2, '0');

function dateOf(year: string, month = '00', day = '00', { latestYear }: DateOptions = {}): ParsedDate | undefined {
  if (/^\d\d$/.test(year) && latestYear !== undefined) {
    const found = dateOf(String(latestYear - ((latestYear - Number(year)) % 100)), month, day);
    return found && { ...found, assumed: 'century' };
  }
  if (!/^(18|19|20|21)\d\d$/.test(year)) return undefined;
  if (UNKNOWN_PART.test(month)) return UNKNOWN_PART.test(day) ? { date: year } : undefined;
  if (!/^\d\d?$/.test(month) || Number(month) > 12) return undefined;
  if (UNKNOWN_PART.test(day)) return { date: `${year}-${two(month)}` };
  const lastDay = new Date(Date.UTC(Number(year), Number(month), 0)).getUTCDate();
  return /^\d\d?$/.test(day) && Number(day) <= lastDay ? { date: `${year}-${two(month)}-${two(day)}` } : undefined;
}

function withMonthName(text: string, options: DateOptions): ParsedDate | undefined {
  if (/[^\p{L}\d ,./'-]/u.test(text)) return undefined;
  const words = wordsOf(text).filter((word) => !FILLERS.has(word));
  const month =
    monthNames().get(words.join('')) ?? (weekdays().has(words[0] ?? '') ? monthNames().get(words.slice(1).join('')) : undefined);
  const [first = '', second, third] = text.match(/\d+/g) ?? [];
  if (month === undefined || third !== undefined) return undefined;
  // In "Apr 98" the number may be a year, and in "Apr 03" a day.
  if (second === undefined) return dateOf(first, two(month));
  return first.length === 4 ? dateOf(first, two(month), second) : dateOf(second, two(month), first, options);
}

type Readings = Readonly<Record<DateOrder, ParsedDate | undefined>>;
const inBothOrders = (date: ParsedDate | undefined): Readings => ({ 'day-first': date, 'month-first': date });

function fromDigits(digits: string, options: DateOptions): Readings {
  if (digits.length === 5 && options.serialNumbers === true) {
    const date = new Date(Date.UTC(1899, 11, 30 + Number(digits))).toISOString().slice(0, 10);
    return inBothOrders(date < '2100' ? { date, assumed: 'serial-number' } : undefined);
  }
  if (digits.length !== 8) return inBothOrders(dateOf(digits));
  const yearFirst = dateOf(digits.slice(0, 4), digits.slice(4, 6), digits.slice(6));
  return yearFirst === undefined ? fromParts([digits.slice(0, 2), digits.slice(2, 4), digits.slice(4)], options) : inBothOrders(yearFirst);
}

function fromParts([first = '', second = '', third, ...more]: readonly string[], options: DateOptions): Readings {
  if (more.length > 0) return inBothOrders(undefined);
  if (first.length === 4) return inBothOrders(dateOf(first, second, third));
  if (third === undefined) return inBothOrders(dateOf(second, first));
  return { 'day-first': dateOf(third, second, first, options), 'month-first': dateOf(third, first, second, options) };
}

function readingsOf(text: string, options: DateOptions): Readings {
  if (text.length > 60) return inBothOrders(undefined);
  const plain = fold(plainText(text));
  const [time = '', hour = '', minute = '', zone = ''] = TIME.exec(plain) ?? [];
  const day = plain.slice(0, plain.length - time.length).replace(/( ?[гр])?\.?$/, '');
  if (/^\d+(\.0)?$/.test(day)) return fromDigits(day.replace('.0', ''), options);
  if (!/^[\dx?_ ./-]+$/.test(day)) return inBothOrders(withMonthName(day, options));
  const readings = fromParts(day.split(/ ?[./-] ?| /), options);
  // Midnight east of Greenwich is the evening before in UTC.
  const mayBeMidnight = /^(z|utc|gmt|\+00(:?00)?)$/.test(zone) && Number(hour) > 12 && Number(minute) % 15 === 0;
  const date = readings['day-first'];
  return mayBeMidnight && date !== undefined && /^\d{4}/.test(day) ? inBothOrders({ ...date, assumed: 'time-zone' }) : readings;
}

/** A full or partial date in digits or with a month name. A time may follow it, and is ignored. */
export function parseDate(text: string, options: DateOptions = {}): DateResult {
  const readings = readingsOf(text, options);
  if (options.order !== undefined) return readings[options.order] ?? NOT_A_DATE;
  const { 'day-first': dayFirst, 'month-first': monthFirst } = readings;
  if (dayFirst !== undefined && monthFirst !== undefined && dayFirst.date !== monthFirst.date) return { problem: 'ambiguous' };
  return dayFirst ?? monthFirst ?? NOT_A_DATE;
}

/** Returns the date order (day or month first) in which the text is a valid date. Undefined if it is valid in both orders or in neither. */
export function requiredDateOrder(text: string): DateOrder | undefined {
  const readings = readingsOf(text, { latestYear: 2099 });
  const possible = DATE_ORDERS.filter((order) => readings[order] !== undefined);
  return possible.length === 1 ? possible[0] : undefined;
}

/** The order of day and month that a column shows; undefined if no date shows it, or if two dates disagree. */
export function dateOrderOf(column: Iterable<string>): DateOrder | undefined {
  const orders = new Set([...new Set(column)].flatMap((text) => requiredDateOrder(text) ?? []));
  return orders.size === 1 ? [...orders][0] : undefined;
}
