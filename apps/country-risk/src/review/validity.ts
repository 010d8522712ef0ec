import { addDays } from '@safeguard/contracts';

/**
 * Returns the first day on which a review is no longer valid. This is the earliest of: the end of its validity period (T-02), the day after
 * any evidence it relies on expires, and the days on which the passage of time changes the country profile or a fact.
 */
export function endOfValidity(
  relied: readonly { readonly state: string; readonly until: string | null }[],
  changesOn: readonly (string | null)[],
  validDays: number,
  today: string,
): string {
  let ends = addDays(today, validDays);
  for (const day of changesOn) if (day !== null && day < ends) ends = day;
  for (const { state, until } of relied) {
    // The evidence's last day is before the current end, so the day after it is never later than that end.
    if (until !== null && until < ends && (state === 'holds' || state === 'stated')) ends = addDays(until, 1);
  }
  return ends;
}

/** A review is repeated this many days before its validity (T-02) ends, so that an approval never lapses unattended. */
const RENEWED_AHEAD_DAYS = 2;

/**
 * Returns the day on which a review is repeated automatically. A review that expires only because of its validity period (T-02) is repeated
 * ahead of expiry. Any other review is repeated on its expiry day, when its inputs have changed.
 */
export function renewedOn(endsOn: string, validDays: number, today: string): string {
  return endsOn < addDays(today, validDays) ? endsOn : addDays(today, Math.max(1, validDays - RENEWED_AHEAD_DAYS));
}
