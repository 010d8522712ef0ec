import type { SafeguardEffect, ServiceCode, Standing } from '@safeguard/contracts';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { effectiveEffect, isLiftable } from '../projections/risk-review/reviewed-safeguards.js';
import { residualHolds, servicesAwaited } from '../projections/support/support-cover.js';
import type { SupportCover } from '../projections/support/support-cover.js';

/** A safeguard that stands in the way, or must be answered, with all that a reader needs to know whose turn it is. */
export interface OpenSafeguard {
  readonly code: string;
  readonly effect: SafeguardEffect;
  readonly standing: Standing;
  /** Only a confirmation of these services is missing. Empty: it is open whatever is confirmed. */
  readonly awaits: readonly ServiceCode[];
  /** Nothing but services: the answer can still come by itself (state `awaiting-support`). */
  readonly awaitsServicesOnly: boolean;
}

/**
 * L1 (docs/concepts/decisions.md#waivers): own wish, SG-23 satisfied, two different senior officers, for this revision and what was known
 * when they signed. Who may be asked: `lift`; twin: `is_validly_waived`.
 */
export function isLifted(standing: CaseSnapshot, code: string): boolean {
  const { review, current, revision } = standing;
  if (!isLiftable(code) || current?.ownWish !== true || review?.safeguards.met.includes('SG-23') !== true) return false;
  const signers = standing.lifts
    .filter((lift) => lift.safeguard === code && lift.revision === revision && !lift.overtaken)
    .map(({ signedBy }) => signedBy);
  return new Set(signers).size >= 2;
}

/** Safeguards of the newest review that stand open, residuals resolved against the confirmations, lifted ones left out. */
export function openSafeguards(standing: CaseSnapshot, cover: SupportCover): OpenSafeguard[] {
  const { review } = standing;
  if (review === null) return [];
  const open = review.safeguards.open.map(({ code, effect, standing: why }): OpenSafeguard => ({
    code,
    effect: effectiveEffect(code, effect),
    standing: why,
    awaits: [],
    awaitsServicesOnly: false,
  }));
  const waiting = review.safeguards.residual
    .filter(({ residual }) => !residualHolds(residual, cover))
    .map(({ code, effect, residual }): OpenSafeguard => {
      const awaits = servicesAwaited(residual, cover);
      const declined = awaits.some((service) => standing.declinedByPartners.includes(service));
      return {
        code,
        effect: effectiveEffect(code, effect),
        standing: declined ? residual.standingDeclined : residual.standingUnasked,
        awaits,
        awaitsServicesOnly: cover.confirmable,
      };
    });
  return [...open, ...waiting]
    .filter(({ code, effect }) => !(effect === 'blocks' && isLifted(standing, code)))
    .sort((a, b) => (a.code < b.code ? -1 : 1));
}
