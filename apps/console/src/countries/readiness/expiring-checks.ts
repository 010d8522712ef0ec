import { hasReturns } from './destination.js';
import type { Check, Destination } from './destination.js';

const EXPIRY_HORIZON_MS = 60 * 24 * 60 * 60 * 1_000;

/** The analysts' checks that expire on one day. */
export interface CheckExpiry {
  readonly on: string;
  readonly checks: readonly Check[];
  readonly countries: readonly string[];
  /** The affected countries that have open returns. */
  readonly withReturns: readonly string[];
}

/** The days within the next 60 on which checks expire, earliest first. */
export function expiringChecks(destinations: readonly Destination[], today: string): CheckExpiry[] {
  const isAhead = (day: string): boolean => day > today && Date.parse(day) - Date.parse(today) <= EXPIRY_HORIZON_MS;
  const days = new Set(destinations.flatMap(({ checks }) => checks.flatMap(({ staleOn }) => staleOn ?? [])).filter(isAhead));
  return [...days].sort().map((on) => {
    const expiring = ({ checks }: Destination): Check[] => checks.filter(({ staleOn }) => staleOn === on).map(({ check }) => check);
    const affected = destinations.filter((destination) => expiring(destination).length > 0);
    return {
      on,
      checks: [...new Set(affected.flatMap(expiring))],
      countries: affected.map(({ country }) => country),
      withReturns: affected.filter(hasReturns).map(({ country }) => country),
    };
  });
}
