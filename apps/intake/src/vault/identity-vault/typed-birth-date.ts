import { DATE_ORDERS, parseDate } from '@safeguard/values';

/** The longest form of a date has five words, as in "24 de octubre de 1989". */
const MOST_DATE_WORDS = 5;

function daysIn(text: string): string[] {
  const readings = DATE_ORDERS.map((order) => parseDate(text, { order }));
  return [...new Set(readings.flatMap((reading) => ('date' in reading && reading.date.length === 10 ? [reading.date] : [])))];
}

/** Finds a date anywhere in a search. `days` has two entries if day and month may be in either order, and none without a date. */
export function typedBirthDate(search: string): { readonly days: readonly string[]; readonly rest: string } {
  const words = /\p{N}/u.test(search) ? search.split(/[\s,;]+/u) : [];
  for (let length = 1; length <= MOST_DATE_WORDS; length += 1)
    for (let from = 0; from + length <= words.length; from += 1) {
      const days = daysIn(words.slice(from, from + length).join(' '));
      if (days.length > 0) return { days, rest: [...words.slice(0, from), ...words.slice(from + length)].join(' ') };
    }
  return { days: [], rest: search };
}
