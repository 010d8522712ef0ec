import type { Clearance } from '../clearance/clearance.js';
import type { OpenSafeguard } from '../clearance/open-safeguards.js';
import type { CaseSnapshot, Review } from './case-snapshot.js';

/** What somebody has stated about a case, with or without evidence. An unknown fact is never among these. */
export interface StatedConcerns {
  /** Safeguards that are legal bars. */
  readonly bars: readonly string[];
  /** Risk factors, and `destination`. */
  readonly dangers: readonly string[];
  readonly child: boolean;
}

export const isHighLevel = ({ overallLevel }: Review): boolean => overallLevel === 'high' || overallLevel === 'critical';

/** Open legal bars, stated or not. Those that only wait for a partner's answer are left out. */
export const openBars = ({ open }: Clearance): OpenSafeguard[] =>
  open.filter(({ effect, awaitsServicesOnly }) => effect === 'absolute-bar' && !awaitsServicesOnly);

function isStated({ code, standing }: OpenSafeguard, { current }: CaseSnapshot): boolean {
  if (current?.barGrounds.includes(code) === true) return true;
  // Unless somebody is unfit, this only waits for the examination.
  if (code === 'SG-29' && standing === 'pending') return false;
  return standing !== 'unanswered';
}

/** The legal bars that stand on a stated fact or finding, adverse or pending. An unknown fact is never one. Empty until the review is in. */
export const statedBars = (snapshot: CaseSnapshot, clearance: Clearance): OpenSafeguard[] =>
  openBars(clearance).filter((bar) => isStated(bar, snapshot));

/** An older review does not say whether its level rests on unknowns. Any stated factor or a dangerous destination then counts. */
function dangersOf(review: Review): readonly string[] {
  if (review.statedDangers !== undefined) return review.statedDangers;
  if (!isHighLevel(review)) return [];
  return [...review.factors.filter((factor) => !factor.endsWith('?')), ...(review.destinationLevel === 'extreme' ? ['destination'] : [])];
}

/** Bars and dangers come from the review, so both are empty while a revision waits for one. */
export function statedConcerns(snapshot: CaseSnapshot, clearance: Clearance): StatedConcerns {
  return {
    bars: statedBars(snapshot, clearance).map(({ code }) => code),
    dangers: snapshot.review === null ? [] : dangersOf(snapshot.review),
    child: snapshot.current?.hasStatedChild === true,
  };
}
