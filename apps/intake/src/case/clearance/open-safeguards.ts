import type { SafeguardEffect, ServiceCode, OpenSafeguardStatus } from '@safeguard/contracts';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { effectiveEffect, isWaivable } from '../projections/risk-review/reviewed-safeguards.js';
import { residualHolds, servicesAwaited } from '../projections/support/support-cover.js';
import type { SupportCover } from '../projections/support/support-cover.js';

/** A safeguard that blocks the return or that the decision must address, with the details needed to tell who must act next. */
export interface OpenSafeguard {
  readonly code: string;
  readonly effect: SafeguardEffect;
  readonly standing: OpenSafeguardStatus;
  /** The services whose confirmation is missing. Empty if no confirmation can satisfy the safeguard. */
  readonly awaits: readonly ServiceCode[];
  /** Only services are missing, so a partner's confirmation can still satisfy the safeguard (state `awaiting-support`). */
  readonly awaitsServicesOnly: boolean;
}

/**
 * Returns whether the safeguard is validly waived (rule L1, docs/concepts/decisions.md#waivers). That needs a voluntary return, informed
 * consent (SG-23) and two different senior officers. Their signatures cover only this revision and what was known at signing. SQL
 * counterpart: `is_validly_waived`.
 */
export function isWaived(snapshot: CaseSnapshot, code: string): boolean {
  const { review, current, revision } = snapshot;
  if (!isWaivable(code) || current?.ownWish !== true || review?.safeguards.met.includes('SG-23') !== true) return false;
  const signers = snapshot.lifts
    .filter((lift) => lift.safeguard === code && lift.revision === revision && !lift.overtaken)
    .map(({ signedBy }) => signedBy);
  return new Set(signers).size >= 2;
}

/**
 * Returns the open safeguards of the newest review. Residual conditions are resolved against the confirmations, and waived safeguards are
 * left out.
 */
export function openSafeguards(snapshot: CaseSnapshot, cover: SupportCover): OpenSafeguard[] {
  const { review } = snapshot;
  if (review === null) return [];
  const open = review.safeguards.open.map(({ code, effect, standing: safeguardStatus }): OpenSafeguard => ({
    code,
    effect: effectiveEffect(code, effect),
    standing: safeguardStatus,
    awaits: [],
    awaitsServicesOnly: false,
  }));
  const waiting = review.safeguards.residual
    .filter(({ residual }) => !residualHolds(residual, cover))
    .map(({ code, effect, residual }): OpenSafeguard => {
      const awaits = servicesAwaited(residual, cover);
      const declined = awaits.some((service) => snapshot.declinedByPartners.includes(service));
      return {
        code,
        effect: effectiveEffect(code, effect),
        standing: declined ? residual.standingDeclined : residual.standingUnasked,
        awaits,
        awaitsServicesOnly: cover.confirmable,
      };
    });
  return [...open, ...waiting]
    .filter(({ code, effect }) => !(effect === 'blocks' && isWaived(snapshot, code)))
    .sort((a, b) => (a.code < b.code ? -1 : 1));
}
