import type { ServiceCode } from '@safeguard/contracts';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { declinedAfterCounselling } from '../../case/projections/support/support-cover.js';

export interface FreshnessQuestion {
  readonly caseRef: string;
  readonly revision: number;
  /** When that revision was recorded, as announced with its facts. */
  readonly recordedAt: string;
  readonly reviewId: string;
  /** Sorted. */
  readonly confirmationIds: readonly string[];
  /** The services that the person declined, which need no confirmation. Sorted. */
  readonly declined: readonly ServiceCode[];
}

/**
 * Builds the freshness check's question: the current review, and every confirmation of a service that this revision requires. Returns null
 * if there is no review.
 */
export function freshnessQuestion(snapshot: CaseSnapshot): FreshnessQuestion | null {
  const { caseRef, revision, current, review, supportRequest, confirmations } = snapshot;
  if (current === null || review === null) return null;
  const required = supportRequest?.services ?? [];
  const confirmationIds = confirmations
    .filter(({ services }) => services.some((service) => required.includes(service)))
    .map(({ confirmationId }) => confirmationId)
    .sort();
  const declined = [...declinedAfterCounselling(snapshot)].sort();
  return { caseRef, revision, recordedAt: current.recordedAt.toISOString(), reviewId: review.reviewId, confirmationIds, declined };
}
