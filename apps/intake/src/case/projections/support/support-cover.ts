import type { Residual, ServiceCode } from '@safeguard/contracts';
import { agesOf } from '../../state/case-snapshot.js';
import type { CaseSnapshot } from '../../state/case-snapshot.js';
import { windowEnd } from '../../time/window-end.js';

/** What is confirmed, and what is not, of what the current revision requires. */
export interface SupportCover {
  /** null: nobody has said yet what this revision requires. */
  readonly required: readonly ServiceCode[] | null;
  readonly confirmed: readonly ServiceCode[];
  readonly uncovered: readonly ServiceCode[];
  /** The list is there, the planned date is known and not past, and nothing is uncovered: SG-34. */
  readonly complete: boolean;
  /** The planned date is known and not past: what is uncovered merely awaits somebody's confirmation. */
  readonly confirmable: boolean;
}

/**
 * Never declined away: a child's services, and protection, which the safeguards that ask for it name also while they are open or lifted
 * (docs/concepts/support.md); and, by our own rule, reception, a caseworker and the emergency line. They
 * are kept open whether she takes them or not, so that nobody leaves without a partner who has said yes.
 */
const KEPT_OPEN: readonly ServiceCode[] = ['SV-01', 'SV-12', 'SV-13', 'SV-14', 'SV-18', 'SV-23', 'SV-24'];

/** Services that a safeguard waits for. */
export function servicesNamed(residual: Residual): ServiceCode[] {
  return (residual.alternatives ?? []).flat(2);
}

/** SG-23. The consent on which she left need not be renewed abroad: it counts until something is found against it. */
function isInformed({ review, departure }: CaseSnapshot): boolean {
  if (review?.safeguards.met.includes('SG-23') === true) return true;
  const isDisputed = review?.safeguards.open.some(({ code, standing }) => code === 'SG-23' && standing === 'adverse') === true;
  return !isDisputed && departure?.clearedOn?.isConsentDisputed === false && departure.clearedOn.safeguards.met.includes('SG-23');
}

/** An adult who goes of the own wish, informed (SG-23), may decline a service after counselling, but none that a safeguard names. */
export function declinedAfterCounselling(standing: CaseSnapshot): readonly ServiceCode[] {
  const review = standing.review ?? standing.departure?.clearedOn ?? null;
  // With a child along, an adult still chooses for herself.
  const { isAdult, concernsChild } = agesOf(standing);
  if (review === null || (concernsChild && !isAdult) || standing.current?.ownWish !== true || !isInformed(standing)) return [];
  const named = review.safeguards.residual.flatMap(({ residual }) => servicesNamed(residual));
  return standing.declinedByPerson.filter((service) => !KEPT_OPEN.includes(service) && !named.includes(service));
}

/**
 * Coverage of the planned date, which is every day of the window, and of the place: each service by one standing confirmation
 * (docs/reference/generated/codes.md#services). `support_cover` of the database guard is its twin until she has left.
 */
export function supportCover(standing: CaseSnapshot, at: Date): SupportCover {
  const { current, supportRequest } = standing;
  const window = current?.window ?? null;
  const required = supportRequest?.services ?? null;
  const confirmed = new Set<ServiceCode>();
  if (current !== null && window !== null) {
    for (const confirmation of standing.confirmations) {
      const covers =
        confirmation.validUntil > at &&
        confirmation.coversFrom <= window.earliest &&
        confirmation.coversTo >= window.latest &&
        confirmation.country === current.destinationCountry &&
        (current.destinationRegion === null || confirmation.region === null || confirmation.region === current.destinationRegion);
      if (covers) for (const service of confirmation.services) confirmed.add(service);
    }
  }
  const declined = declinedAfterCounselling(standing);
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
 * Whether what a safeguard waits for is there: any alternative, all its groups; a group holds when at least one of its services
 * is required and every required one is confirmed. Nothing holds by being empty. Twin of `residual_holds`.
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

/** Required services that a safeguard still waits for, named for the reader. */
export function servicesAwaited(residual: Residual, cover: SupportCover): ServiceCode[] {
  if (residual.requiredServices === true) return [...cover.uncovered];
  return [...new Set(servicesNamed(residual))].filter((service) => !cover.confirmed.includes(service)).sort();
}
