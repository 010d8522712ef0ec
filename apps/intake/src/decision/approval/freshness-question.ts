import type { ServiceCode } from '@safeguard/contracts';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { declinedAfterCounselling } from '../../case/projections/support/support-cover.js';

export interface FreshnessQuestion {
  readonly caseRef: string;
  readonly revision: number;
  /** Of that revision, as its facts were announced. */
  readonly recordedAt: string;
  readonly reviewId: string;
  /** Sorted. */
  readonly confirmationIds: readonly string[];
  /** Services that need no confirmation; sorted. */
  readonly declined: readonly ServiceCode[];
}

/**
 * What the freshness handshake asks about: the review in hand, and every confirmation that stands for something this revision
 * requires. null: there is no review to ask about.
 */
export function freshnessQuestion(standing: CaseSnapshot): FreshnessQuestion | null {
  const { caseRef, revision, current, review, supportRequest, confirmations } = standing;
  if (current === null || review === null) return null;
  const required = supportRequest?.services ?? [];
  const confirmationIds = confirmations
    .filter(({ services }) => services.some((service) => required.includes(service)))
    .map(({ confirmationId }) => confirmationId)
    .sort();
  const declined = [...declinedAfterCounselling(standing)].sort();
  return { caseRef, revision, recordedAt: current.recordedAt.toISOString(), reviewId: review.reviewId, confirmationIds, declined };
}
