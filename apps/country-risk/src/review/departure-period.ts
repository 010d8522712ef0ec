import { addDays, lastDayOfDeparturePeriod } from '@safeguard/contracts';
import type { Facts } from '@safeguard/contracts';
import type { Decision } from '@safeguard/rules';

/** Returns the first day after a departure period that is still running, otherwise null. */
export function dayAfterDeparturePeriod(facts: Facts, today: string): string | null {
  const lastDay = lastDayOfDeparturePeriod(facts);
  return lastDay !== null && lastDay >= today ? addDays(lastDay, 1) : null;
}

/**
 * Derives the status of the departure period, and keeps the status that a hypothetical case supposes. The review derives it, not intake, so
 * that a period ends without a new revision.
 */
export function departurePeriodFacts(facts: Facts, today: string): Facts {
  if ((facts.departurePeriodStatus ?? 'unknown') !== 'unknown') return {};
  if (facts.departurePeriod === 'not-set') return { departurePeriodStatus: 'not-set' };
  if (lastDayOfDeparturePeriod(facts) === null) return {};
  return { departurePeriodStatus: dayAfterDeparturePeriod(facts, today) === null ? 'ended' : 'running' };
}

export const readsDeparturePeriod = (decision: Decision | null): boolean =>
  decision?.because.some(({ subject }) => subject === 'departurePeriodStatus') === true;
