import type { CaseSnapshot } from '../state/case-snapshot.js';
import { dueAt } from '../time/timers.js';

export type ConsentObstacle =
  | { readonly guard: 'case'; readonly about: readonly ['T-09'] }
  | { readonly guard: 'G-04'; readonly about: readonly ['SG-23', 'consent-anew'] };

export const isCoolingOff = (consentWithdrawnAt: Date | null, now: Date): boolean =>
  consentWithdrawnAt !== null && now < dueAt('T-09', consentWithdrawnAt);

/**
 * Blocks a forced return during the cooling-off period after consent is withdrawn (T-09, CETS 13). The plan may continue as a voluntary
 * return with new consent. It may become a forced return only after that period, in a separate revision.
 */
export function coolingOffObstacles(
  { current }: Pick<CaseSnapshot, 'current'>,
  consentWithdrawnAt: Date | null,
  now: Date,
): ConsentObstacle[] {
  return current?.ownWish !== true && isCoolingOff(consentWithdrawnAt, now) ? [{ guard: 'case', about: ['T-09'] }] : [];
}

/**
 * Blocks a voluntary return until every traveller who refused has consented again (SG-23). The review does not see linked cases and may
 * show SG-23 as satisfied, so `consent-anew` says what is needed.
 */
export function missingConsentObstacles({ current }: Pick<CaseSnapshot, 'current'>, isMissing: boolean): ConsentObstacle[] {
  return isMissing && current?.ownWish === true ? [{ guard: 'G-04', about: ['SG-23', 'consent-anew'] }] : [];
}
