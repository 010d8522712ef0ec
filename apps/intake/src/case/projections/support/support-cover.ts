import type { Residual, ServiceCode } from '@safeguard/contracts';
import { agesOf } from '../../state/case-snapshot.js';
import type { CaseSnapshot } from '../../state/case-snapshot.js';
import { windowEnd } from '../../time/window-end.js';

/** Which of the services that the current revision requires are confirmed, and which are not. */
export interface SupportCover {
  /** Null until the required services of this revision are known. */
  readonly required: readonly ServiceCode[] | null;
  readonly confirmed: readonly ServiceCode[];
  readonly uncovered: readonly ServiceCode[];
  /** The required services are known and all covered, and the travel dates are known and not past (SG-34). */
  readonly complete: boolean;
  /** The travel dates are known and not past, so uncovered services only await a confirmation. */
  readonly confirmable: boolean;
}

/**
 * Services that stay required even if the person declines them: services for children, and protection, which safeguards require even while
 * open or waived (docs/concepts/support.md). Project policy adds reception, a caseworker and the emergency line, so that nobody departs
 * without a confirmed partner.
 */
const NOT_DECLINABLE: readonly ServiceCode[] = ['SV-01', 'SV-12', 'SV-13', 'SV-14', 'SV-18', 'SV-23', 'SV-24'];

/** Services that a safeguard waits for. */
export function servicesNamed(residual: Residual): ServiceCode[] {
  return (residual.alternatives ?? []).flat(2);
}

/**
 * Returns whether consent is informed (SG-23). The consent at departure need not be renewed abroad, and counts until there is an adverse
 * finding.
 */
function isInformed({ review, departure }: CaseSnapshot): boolean {
  if (review?.safeguards.met.includes('SG-23') === true) return true;
  const isDisputed = review?.safeguards.open.some(({ code, standing }) => code === 'SG-23' && standing === 'adverse') === true;
  return !isDisputed && departure?.clearedOn?.isConsentDisputed === false && departure.clearedOn.safeguards.met.includes('SG-23');
}

/**
 * Returns the services that the person validly declined after counselling. Only an adult on an informed voluntary return (SG-23) may
 * decline, and never a service that a safeguard names.
 */
export function declinedAfterCounselling(snapshot: CaseSnapshot): readonly ServiceCode[] {
  const review = snapshot.review ?? snapshot.departure?.clearedOn ?? null;
  // An adult who travels with a child still makes their own choices.
  const { isAdult, concernsChild } = agesOf(snapshot);
  if (review === null || (concernsChild && !isAdult) || snapshot.current?.ownWish !== true || !isInformed(snapshot)) return [];
  const named = review.safeguards.residual.flatMap(({ residual }) => servicesNamed(residual));
  return snapshot.declinedByPerson.filter((service) => !NOT_DECLINABLE.includes(service) && !named.includes(service));
}

/**
 * Computes which services are covered. Each needs one active confirmation for the destination and every day of the travel window
 * (docs/reference/generated/codes.md#services). SQL counterpart until departure: `support_cover`.
 */
export function supportCover(snapshot: CaseSnapshot, at: Date): SupportCover {
  const { current, supportRequest } = snapshot;
  const window = current?.window ?? null;
  const required = supportRequest?.services ?? null;
  const confirmed = new Set<ServiceCode>();
  if (current !== null && window !== null) {
    for (const confirmation of snapshot.confirmations) {
      const covers =
        confirmation.validUntil > at &&
        confirmation.coversFrom <= window.earliest &&
        confirmation.coversTo >= window.latest &&
        confirmation.country === current.destinationCountry &&
        (current.destinationRegion === null || confirmation.region === null || confirmation.region === current.destinationRegion);
      if (covers) for (const service of confirmation.services) confirmed.add(service);
    }
  }
  const declined = declinedAfterCounselling(snapshot);
  const uncovered = (required ?? []).filter((service) => !confirmed.has(service) && !declined.includes(service)).sort();
  const confirmable = window !== null && at < windowEnd(window);
  return {
    required,
    confirmed: [...confirmed].sort(),
    uncovered,
    confirmable,
    complete: required !== null && confirmable && uncovered.length === 0,
  };
}

/**
 * Returns whether a safeguard's residual condition is met, which requires every group of at least one alternative to be satisfied. A group
 * is satisfied if at least one of its services is required and all of its required services are confirmed. An empty list is never
 * satisfied. SQL counterpart: `residual_holds`.
 */
export function residualHolds(residual: Residual, cover: SupportCover): boolean {
  if (residual.requiredServices !== undefined && !cover.complete) return false;
  if (residual.alternatives === undefined) return residual.requiredServices === true;
  const required = cover.required ?? [];
  return residual.alternatives.some(
    (groups) =>
      groups.length > 0 &&
      groups.every((group) => {
        const needed = group.filter((service) => required.includes(service));
        return needed.length > 0 && needed.every((service) => cover.confirmed.includes(service));
      }),
  );
}

/** Returns the services that a safeguard still waits for, to show to the user. */
export function servicesAwaited(residual: Residual, cover: SupportCover): ServiceCode[] {
  if (residual.requiredServices === true) return [...cover.uncovered];
  return [...new Set(servicesNamed(residual))].filter((service) => !cover.confirmed.includes(service)).sort();
}
