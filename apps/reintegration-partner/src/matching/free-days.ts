import { addMonths, dayOf, daysBetween, startOf } from '@safeguard/contracts';

/** A service's free units for each day, keyed by the first day of the month. A missing month has the usual places free. */
export type FreeDays = ReadonlyMap<string, readonly number[]>;

/** The days of a span that lie in one month, as indexes into that month's list. */
export interface MonthPart {
  readonly month: string;
  readonly first: number;
  readonly last: number;
}

/** Caches spans split into months, because one day's cases need the same few spans, for eight services each. */
const spanCache = new Map<string, readonly MonthPart[]>();
const MAX_CACHED_SPANS = 2_000;

/** Splits a span into months. Both end days are included. */
export function monthsOf(from: string, until: string): readonly MonthPart[] {
  const span = `${from} ${until}`;
  let parts = spanCache.get(span);
  if (parts === undefined) {
    parts = splitByMonth(from, until);
    if (spanCache.size >= MAX_CACHED_SPANS) spanCache.clear();
    spanCache.set(span, parts);
  }
  return parts;
}

function splitByMonth(from: string, until: string): MonthPart[] {
  const parts: MonthPart[] = [];
  for (let month = `${from.slice(0, 7)}-01`; month <= until;) {
    const next = dayOf(addMonths(startOf(month), 1));
    const first = parts.length === 0 ? daysBetween(month, from) : 0;
    parts.push({ month, first, last: next <= until ? daysBetween(month, next) - 1 : daysBetween(month, until) });
    month = next;
  }
  return parts;
}

/** Returns the units that are free on every one of these days. */
export function leastFree(free: FreeDays, usual: number, days: readonly MonthPart[]): number {
  let least = Infinity;
  for (const { month, first, last } of days) {
    const numbers = free.get(month);
    if (numbers === undefined) least = Math.min(least, usual);
    else for (let day = first; day <= last; day += 1) least = Math.min(least, numbers[day] ?? 0);
  }
  return least;
}

/** Returns the free units per day after reserving `units` more on these days. */
export function withHeld(free: FreeDays, usual: number, days: readonly MonthPart[], units: number): FreeDays {
  const after = new Map(free);
  for (const { month, first, last } of days) {
    const numbers = free.get(month) ?? new Array<number>(31).fill(usual);
    after.set(
      month,
      numbers.map((number, day) => (day >= first && day <= last ? number - units : number)),
    );
  }
  return after;
}
