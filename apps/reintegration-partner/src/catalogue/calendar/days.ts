import { addDays, weekdayOf } from '@safeguard/contracts';

/** The last instant of a calendar day (UTC), to the second. */
export function endOfDay(day: string): Date {
  return new Date(`${day}T23:59:59.000Z`);
}

/**
 * Widens a span of days to whole weeks, Monday to Sunday. An offer tells a partner no more about the planned date
 * (docs/concepts/support.md).
 */
export function weeksAround(span: { readonly earliest: string; readonly latest: string }): { from: string; to: string } {
  const sinceMonday = (day: string): number => weekdayOf(day) - 1;
  return { from: addDays(span.earliest, -sinceMonday(span.earliest)), to: addDays(span.latest, 6 - sinceMonday(span.latest)) };
}
