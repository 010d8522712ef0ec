import { keepPreviousData } from '@tanstack/react-query';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import type { Role } from '../../shared/app/area.js';
import { useMe } from '../../shared/app/person.js';
import { isAuthority } from '../officer/worklist-filter.js';
import type { PlannedReturn } from './planned-return.js';

export type Reasons = components['schemas']['ReviewReasonsView'];

/** Others are told of a review by the case into which they were let. */
export const readsReviews = (roles: readonly Role[]): boolean => isAuthority(roles) || roles.includes('monitor');

const reasonsOf = ({ safeguards, destination }: components['schemas']['RiskReviewView']): Reasons => ({
  destination,
  safeguards: safeguards.map(({ code, explanation, applies, met }) => ({
    ...{ code, explanation },
    because: [...applies.because, ...(met?.because ?? [])],
  })),
});

/** Why safeguards stand, as the last review found. */
export function useSafeguardReasons({ caseRef, review }: PlannedReturn, isWanted = true) {
  const isReader = readsReviews(useMe().roles);
  // What is typed stays where it is while a new review is read.
  const asked = { placeholderData: keepPreviousData };
  const whole = api.useQuery(
    'get',
    '/api/risk-reviews/{reviewId}',
    { params: { path: { reviewId: review?.reviewId ?? '' } } },
    { ...asked, enabled: isWanted && review !== null && isReader, select: reasonsOf },
  );
  const told = api.useQuery(
    'get',
    '/api/returns/{caseRef}/reasons',
    { params: { path: { caseRef } } },
    { ...asked, enabled: isWanted && review !== null && !isReader },
  );
  return isReader ? whole : told;
}
