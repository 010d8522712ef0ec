import { lastDayOfDeparturePeriod, UNDER_18, vocabularyLabelsIn } from '@safeguard/contracts';
import type { Facts } from '@safeguard/contracts';
import type { OpenSafeguard } from '../../case/clearance/open-safeguards.js';
import { nextWaiverSignature } from '../../decision/waiver/waiver-refusals.js';
import { isCore } from '../../case/projections/risk-review/reviewed-safeguards.js';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { DerivedState } from '../../case/state/return-state.js';
import { statedConcerns } from '../../case/state/stated-concerns.js';
import { awaitsCountryData, bySeriousness, nextStep } from '../../case/state/whose-turn.js';

const WORDS = vocabularyLabelsIn('en');

/** Returns the child safeguards that stay open for an undisputed adult until a document check confirms the age. */
function awaitingAgeCheck({ ageBand, isChild, dependentChildren }: Facts): string[] {
  if (isChild !== undefined || typeof ageBand !== 'string' || UNDER_18.includes(ageBand)) return [];
  return ['SG-31', 'SG-32', ...(dependentChildren === 'no' ? ['SG-30'] : [])];
}

/** Missing support does not count as a bar, because another partner can still confirm it. */
function barOf({ code, standing, awaits }: OpenSafeguard, stated: readonly string[]): 'adverse' | 'pending' | null {
  if (!stated.includes(code) || awaits.length > 0) return null;
  return standing === 'adverse' ? 'adverse' : 'pending';
}

/** Lists the open safeguards, the most serious first, each with its status, next actor and next step. */
export function openSafeguardsView(snapshot: CaseSnapshot, { openSafeguards, clearance }: DerivedState, facts: Facts) {
  const { bars } = statedConcerns(snapshot, clearance);
  return [...openSafeguards].sort(bySeriousness).map((open) => {
    const { whose, step } = nextStep(open, snapshot);
    const guidance = isCore(open.code) ? PROCESS_RULES.guidance[open.code] : undefined;
    return {
      code: open.code,
      title: WORDS.get(open.code) ?? open.code,
      question: guidance?.question ?? null,
      effect: open.effect,
      standing: open.standing,
      bar: barOf(open, bars),
      until: open.code === 'SG-DE-01' && open.standing === 'pending' ? lastDayOfDeparturePeriod(facts) : null,
      awaits: open.awaits,
      source: guidance?.sources ?? null,
      awaitsAgeCheck: open.standing === 'unanswered' && awaitingAgeCheck(facts).includes(open.code),
      whose: awaitsCountryData(snapshot, openSafeguards, open) ? 'analyst' : whose,
      nextStep: step,
      lift: nextWaiverSignature(snapshot, open.code, openSafeguards),
    };
  });
}
