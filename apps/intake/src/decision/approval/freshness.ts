import type { FreshnessQuestion } from './freshness-question.js';

/** A peer service's reply, or `no-answer` if none came in time. */
export type PeerAnswer = { readonly stands: boolean; readonly reasons: readonly string[] } | 'no-answer';

/** The peer services' replies to a freshness check, with the question that was sent. */
export interface FreshnessAnswers {
  readonly about: FreshnessQuestion;
  readonly riskReview: PeerAnswer;
  readonly support: PeerAnswer;
}

/** Returns the names of the services that did not reply. */
export function silentServices({ riskReview, support }: Pick<FreshnessAnswers, 'riskReview' | 'support'>): string[] {
  return [...(riskReview === 'no-answer' ? ['country-risk'] : []), ...(support === 'no-answer' ? ['reintegration-partner'] : [])];
}

export interface FreshnessObstacle {
  readonly code: 'G-10';
  readonly guard: 'G-10';
  readonly service: string;
  readonly reasons: readonly string[];
}

/**
 * Returns a blocking condition (G-10) for each service that reports its review or support as no longer valid. A service that did not
 * respond is skipped, because its result is unknown, not negative.
 */
export function freshnessObstacles({ riskReview, support }: Pick<FreshnessAnswers, 'riskReview' | 'support'>): FreshnessObstacle[] {
  const obstaclesOf = (service: string, answered: PeerAnswer): FreshnessObstacle[] =>
    answered === 'no-answer' || answered.stands ? [] : [{ code: 'G-10', guard: 'G-10', service, reasons: answered.reasons }];
  return [...obstaclesOf('country-risk', riskReview), ...obstaclesOf('reintegration-partner', support)];
}

/** Returns whether the replies concern the current state of the case, as read under the lock. */
export function isAbout({ about }: Pick<FreshnessAnswers, 'about'>, now: FreshnessQuestion | null): boolean {
  return (
    now !== null &&
    about.caseRef === now.caseRef &&
    about.revision === now.revision &&
    about.reviewId === now.reviewId &&
    about.confirmationIds.join() === now.confirmationIds.join() &&
    about.declined.join() === now.declined.join()
  );
}
