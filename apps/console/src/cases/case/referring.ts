import { api } from '../../shared/api/client.js';
import { useHasMechanism } from '../../shared/app/mechanisms.js';
import { BEFORE_DEPARTURE } from './planned-return.js';
import type { PlannedReturn } from './planned-return.js';

const IDENTIFIED: readonly unknown[] = ['reasonable-grounds', 'confirmed'];

/** Whether the person can be referred for identification: there is a mechanism, and it has not dealt with them yet. */
export function useMayRefer({ state, halts, facts, fromReferral }: PlannedReturn): boolean {
  const isKnown = halts.includes('referral') || (fromReferral?.facts.length ?? 0) > 0 || IDENTIFIED.includes(facts['identificationStatus']);
  const isStillHere = BEFORE_DEPARTURE.has(state) || state === 'under-review' || state === 'refused';
  return useHasMechanism() && isStillHere && !isKnown;
}

/** Whether the refusal also referred the person for protection; undefined unless the return is refused. */
export function useIsReferredForProtection({ caseRef, state }: PlannedReturn, enabled = state === 'refused'): boolean | undefined {
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/decision', { params: { path: { caseRef } } }, { enabled });
  return enabled ? data?.refusals.at(-1)?.referredForProtection : undefined;
}
