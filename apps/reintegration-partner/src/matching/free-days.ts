import { addMonths, dayOf, daysBetween, startOf } from '@safeguard/contracts';

/** Free units of a service, day by day, under the first day of their month; a month that is not there has the usual places free. */
export type FreeDays = ReadonlyMap<string, readonly number[]>;

/** The days of a span that lie in one month, as places in its list. */
export interface MonthPart {
  readonly month: string;
  readonly first: number;
  readonly last: number;
}

/** Cases of a day ask for the same few spans, eight services each. */
const known = new Map<string, readonly MonthPart[]>();
const MOST_KNOWN = 2_000;

/** From the first day to the last, both included. */
export function monthsOf(from: string, until: string): readonly MonthPart[] {
  const span = `${from} ${until}`;
  let parts = known.get(span);
  if (parts === undefined) {
    parts = divided(from, until);
    if (known.size >= MOST_KNOWN) known.clear();
    known.set(span, parts);
  }
  return parts;
}

function divided(from: string, until: string): MonthPart[] {
  const parts: MonthPart[] = [];
  for (let month = `${from.slice(0, 7)}-01`; month <= until;) {
    const next = dayOf(addMonths(startOf(month), 1));
    const first = parts.length === 0 ? daysBetween(month, from) : 0;
    parts.push({ month, first, last: next <= until ? daysBetween(month, next) - 1 : daysBetween(month, until) });
    month = next;
  }
  return parts;
}

/** Units that are free on every one of these days. */
export function leastFree(free: FreeDays, usual: number, days: readonly MonthPart[]): number {
  let least = Infinity;
  for (const { month, first, last } of days) {
    const numbers = free.get(month);
    if (numbers === undefined) least = Math.min(least, usual);
    else for (let day = first; day <= last; day += 1) least = Math.min(least, numbers[day] ?? 0);
  }
  return least;
}

/** The same after so many units more are held on these days. */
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
