import type { CaseSnapshot } from '../state/case-snapshot.js';
import { dueAt } from '../time/timers.js';

export type ConsentObstacle =
  | { readonly guard: 'case'; readonly about: readonly ['T-09'] }
  | { readonly guard: 'G-04'; readonly about: readonly ['SG-23', 'consent-anew'] };

export const isCoolingOff = (consentWithdrawnAt: Date | null, now: Date): boolean =>
  consentWithdrawnAt !== null && now < dueAt('T-09', consentWithdrawnAt);

/**
 * T-09 (CETS 13): whoever took a consent back is not returned by force before a cooling-off has passed. The plan may go on as the
 * person's own wish with a new consent; as an enforced return only afterwards, as a revision of its own.
 */
export function coolingOffObstacles(
  { current }: Pick<CaseSnapshot, 'current'>,
  consentWithdrawnAt: Date | null,
  now: Date,
): ConsentObstacle[] {
  return current?.ownWish !== true && isCoolingOff(consentWithdrawnAt, now) ? [{ guard: 'case', about: ['T-09'] }] : [];
}

/**
 * SG-23: who goes of the own wish and has said no goes by a new consent only; so does everybody who travels along. The review knows
 * nothing of other files and may show SG-23 satisfied, so `consent-anew` says what is wanted.
 */
export function missingConsentObstacles({ current }: Pick<CaseSnapshot, 'current'>, isMissing: boolean): ConsentObstacle[] {
  return isMissing && current?.ownWish === true ? [{ guard: 'G-04', about: ['SG-23', 'consent-anew'] }] : [];
}
