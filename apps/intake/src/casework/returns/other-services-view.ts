import { supportCover } from '../../case/projections/support/support-cover.js';
import type { CaseSnapshot, Review } from '../../case/state/case-snapshot.js';
import type { DerivedState } from '../../case/state/return-state.js';

/** What readers see of a risk review. */
export function reviewView(review: Review) {
  const { reviewId, individualLevel, destinationLevel, overallLevel, factors, child, safeguards } = review;
  const levels = { individualLevel, destinationLevel, overallLevel, factors, child };
  const { met: satisfied, na: notApplicable } = safeguards;
  return { reviewId, asOf: review.asOf.toISOString(), validUntil: review.validUntil.toISOString(), ...levels, satisfied, notApplicable };
}

/**
 * What readers see of the support at the destination. Once there is a departure, a support confirmation no longer expires when its travel
 * dates pass.
 */
export function supportView(request: NonNullable<CaseSnapshot['supportRequest']>, snapshot: CaseSnapshot, { clearance }: DerivedState) {
  const { supportRequestId, services: required, partnersAsked } = request;
  const { confirmed, uncovered } = snapshot.departure === null ? clearance.cover : supportCover(snapshot, snapshot.departure.departedAt);
  return { supportRequestId, required, confirmed, uncovered, partnersAsked };
}
