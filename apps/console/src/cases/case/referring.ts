import { useHasMechanism } from '../../shared/app/mechanisms.js';
import { BEFORE_DEPARTURE } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';

const IDENTIFIED: readonly unknown[] = ['reasonable-grounds', 'confirmed', 'presumed-final'];

/** Checks whether the person can be referred for identification: a referral mechanism exists and has not handled them yet. */
export function useMayRefer({ state, halts, facts, fromReferral }: PlannedReturn): boolean {
  const isKnown = halts.includes('referral') || (fromReferral?.facts.length ?? 0) > 0 || IDENTIFIED.includes(facts['identificationStatus']);
  const isStillHere = BEFORE_DEPARTURE.has(state) || state === 'under-review' || state === 'refused';
  return useHasMechanism() && isStillHere && !isKnown;
}

/** Whether the person awaits the notification of a refusal, or the outcome of protection. */
export const waitsAfterRefusal = ({ turn }: Pick<PlannedReturn, 'turn'>): boolean =>
  turn.about === 'refused' || turn.about === 'protection';
