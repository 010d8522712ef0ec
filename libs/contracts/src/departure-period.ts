import { addMonths, dayOf } from './calendar.js';
import { isDay } from './day.js';
import type { Facts } from './vocabulary/facts.js';

/** Germany, Residence Act, section 59(7). */
const LEAST_MONTHS = 3;

/**
 * Returns the last day of a presumed victim's departure period, or null if no period was set or a date that it needs is unknown. Only a
 * period that is recorded as shortened can end before the legal minimum.
 */
export function lastDayOfDeparturePeriod({
  departurePeriod,
  departurePeriodFrom: from,
  departurePeriodUntil: until,
}: Facts): string | null {
  if (departurePeriod === 'shortened') return isDay(until) ? until : null;
  if (departurePeriod !== 'full-period' || !isDay(from)) return null;
  const minimum = dayOf(addMonths(new Date(from), LEAST_MONTHS));
  return isDay(until) && until > minimum ? until : minimum;
}
