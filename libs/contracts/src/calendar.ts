export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** Caches conversions between days and their text, because few distinct days are converted very often. */
const dayTexts = new Map<number, string>();
const dayStarts = new Map<string, number>();
const MAX_CACHED_DAYS = 5_000;

function remember<K, V>(cache: Map<K, V>, key: K, value: V): V {
  if (cache.size >= MAX_CACHED_DAYS) cache.clear();
  cache.set(key, value);
  return value;
}

/** Returns the UTC calendar day of an instant. The procedure counts days in UTC, as the database guard does. */
export function dayOf(instant: Date): string {
  const number = Math.floor(instant.getTime() / DAY_MS);
  return dayTexts.get(number) ?? remember(dayTexts, number, new Date(number * DAY_MS).toISOString().slice(0, 10));
}

/** First instant of a calendar day, UTC. */
export function startOf(day: string): Date {
  return new Date(dayStarts.get(day) ?? remember(dayStarts, day, Date.parse(`${day}T00:00:00Z`)));
}

/** The calendar day `days` after `day`, or before it where negative. */
export function addDays(day: string, days: number): string {
  return dayOf(addDaysTo(startOf(day), days));
}

/** Whole days from one calendar day to another; negative where `to` is earlier. */
export function daysBetween(from: string, to: string): number {
  return (startOf(to).getTime() - startOf(from).getTime()) / DAY_MS;
}

export function addHours(instant: Date, hours: number): Date {
  return new Date(instant.getTime() + hours * HOUR_MS);
}

/** Adds days of exactly 24 hours. */
export function addDaysTo(instant: Date, days: number): Date {
  return new Date(instant.getTime() + days * DAY_MS);
}

/** Returns the same day of a later month, or that month's last day. For example, 31 January plus one month is 28 February. */
export function addMonths(instant: Date, months: number): Date {
  const at = new Date(instant);
  at.setUTCMonth(at.getUTCMonth() + months, 1);
  const lastDay = new Date(Date.UTC(at.getUTCFullYear(), at.getUTCMonth() + 1, 0)).getUTCDate();
  at.setUTCDate(Math.min(instant.getUTCDate(), lastDay));
  return at;
}
