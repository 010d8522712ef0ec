import { isAboutOtherFacts } from '@safeguard/contracts';
import type { RiskReviewStandingQuestion } from '@safeguard/contracts';

/** The currently committed data for a freshness check. */
export interface FreshnessRow {
  readonly revision: number;
  readonly newestReviewId: string | null;
  readonly newestDigest: string;
  readonly rulebookDigest: string;
  readonly endsOn: string;
  /** The digest of the review being checked. Null if the case has no review with the requested id. */
  readonly askedDigest: string | null;
  readonly askedRevision: number | null;
  /** When intake recorded the facts that the review used. */
  readonly askedRecordedAt: Date | null;
}

/** The current state against which a review is checked. */
export interface CurrentState {
  /** Whether a review of the same case against the current profiles would match the newest review. */
  readonly isOutcomeSame: boolean;
  readonly rulebookDigest: string;
  readonly today: string;
}

/**
 * Returns the reasons why a review is no longer valid, or an empty list. A review is valid while the newest review of the newest revision
 * has the same outcome under the rulebook in force. A review against the current profiles must have that outcome too.
 */
export function checkFreshness(
  row: FreshnessRow | undefined,
  asked: Omit<RiskReviewStandingQuestion, 'caseRef'>,
  now: CurrentState,
): string[] {
  if (row === undefined || row.newestReviewId === null) return ['review-unknown'];
  if (row.askedDigest === null || row.askedRevision !== asked.revision) return ['review-unknown'];
  if (isAboutOtherFacts(row.askedRecordedAt, asked)) return ['other-facts'];
  const reasons: string[] = [];
  if (row.revision !== asked.revision) reasons.push('revision-superseded');
  if (row.newestReviewId !== asked.reviewId && row.newestDigest !== row.askedDigest) reasons.push('review-superseded');
  if (!now.isOutcomeSame) reasons.push('profile-changed');
  if (row.rulebookDigest !== now.rulebookDigest) reasons.push('rulebook-changed');
  if (row.endsOn <= now.today) reasons.push('review-expired');
  return reasons;
}
