import type { FreshnessQuestion } from './freshness-question.js';

/** What a service said, or that it said nothing in time. */
export type Answered = { readonly stands: boolean; readonly reasons: readonly string[] } | 'no-answer';

/** The live answers of the freshness handshake and exactly what they were about. */
export interface Standing {
  readonly about: FreshnessQuestion;
  readonly riskReview: Answered;
  readonly support: Answered;
}

/** The services that did not answer, by the name their operators know. */
export function silentServices({ riskReview, support }: Pick<Standing, 'riskReview' | 'support'>): string[] {
  return [...(riskReview === 'no-answer' ? ['country-risk'] : []), ...(support === 'no-answer' ? ['reintegration-partner'] : [])];
}

export interface StandingObstacle {
  readonly code: 'G-10';
  readonly guard: 'G-10';
  readonly service: string;
  readonly reasons: readonly string[];
}

/** G-10: every service that says its answer no longer stands. Silence is not here: it is unknown, not a no. */
export function standingObstacles({ riskReview, support }: Pick<Standing, 'riskReview' | 'support'>): StandingObstacle[] {
  const saidNo = (service: string, answered: Answered): StandingObstacle[] =>
    answered === 'no-answer' || answered.stands ? [] : [{ code: 'G-10', guard: 'G-10', service, reasons: answered.reasons }];
  return [...saidNo('country-risk', riskReview), ...saidNo('reintegration-partner', support)];
}

/** Were the answers given about what is on record now, under the lock? Else they are answers to another question. */
export function isAbout({ about }: Pick<Standing, 'about'>, now: FreshnessQuestion | null): boolean {
  return (
    now !== null &&
    about.caseRef === now.caseRef &&
    about.revision === now.revision &&
    about.reviewId === now.reviewId &&
    about.confirmationIds.join() === now.confirmationIds.join() &&
    about.declined.join() === now.declined.join()
  );
}
