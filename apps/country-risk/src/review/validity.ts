import { addDays } from '@safeguard/contracts';

/**
 * First day on which a review is no longer relied on: T-02, or the day after the first relied-on evidence ends, or the day on which the
 * profile reads differently by itself (an indicator turns stale, a flag begins or ends), whichever comes first.
 */
export function endOfValidity(
  relied: readonly { readonly state: string; readonly until: string | null }[],
  profileChangesOn: string | null,
  validDays: number,
  today: string,
): string {
  let ends = addDays(today, validDays);
  if (profileChangesOn !== null && profileChangesOn < ends) ends = profileChangesOn;
  for (const { state, until } of relied) {
    // Its last day lies before the end so far: the day after is that end at most.
    if (until !== null && until < ends && (state === 'holds' || state === 'stated')) ends = addDays(until, 1);
  }
  return ends;
}

/** Days before T-02 is over in which a review is made again, so that an approval never runs out for want of a clerk. */
const RENEWED_AHEAD_DAYS = 2;

/** Day on which a review is made again by itself: ahead of its end where only T-02 ends it, else on that day, when things are different. */
export function renewedOn(endsOn: string, validDays: number, today: string): string {
  return endsOn < addDays(today, validDays) ? endsOn : addDays(today, Math.max(1, validDays - RENEWED_AHEAD_DAYS));
}
