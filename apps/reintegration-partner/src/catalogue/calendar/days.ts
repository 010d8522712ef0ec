import { addDays, weekdayOf } from '@safeguard/contracts';

/** The last instant of a calendar day (UTC), to the second. */
export function endOfDay(day: string): Date {
  return new Date(`${day}T23:59:59.000Z`);
}

/** Monday and Sunday around a span of days: what a partner learns of a planned date with an offer (docs/concepts/support.md). */
export function weeksAround(span: { readonly earliest: string; readonly latest: string }): { from: string; to: string } {
  const sinceMonday = (day: string): number => weekdayOf(day) - 1;
  return { from: addDays(span.earliest, -sinceMonday(span.earliest)), to: addDays(span.latest, 6 - sinceMonday(span.latest)) };
}
