import { UNDER_18, wordsIn } from '@safeguard/contracts';
import type { Facts } from '@safeguard/contracts';
import type { OpenSafeguard } from '../../case/clearance/open-safeguards.js';
import { nextLiftSignature } from '../../decision/lift/lift-refusals.js';
import { isCore } from '../../case/projections/risk-review/reviewed-safeguards.js';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { DerivedState } from '../../case/state/return-state.js';
import { statedConcerns } from '../../case/state/stated-concerns.js';
import { awaitsCountryData, byWeight, nextStep } from '../../case/state/whose-turn.js';

const WORDS = wordsIn('en');

/** The child safeguards that stay open for an adult, with nobody doubting the age, until a document check confirms it. */
function awaitingAgeCheck({ ageBand, isChild, dependentChildren }: Facts): string[] {
  if (isChild !== undefined || typeof ageBand !== 'string' || UNDER_18.includes(ageBand)) return [];
  return ['SG-31', 'SG-32', ...(dependentChildren === 'no' ? ['SG-30'] : [])];
}

/** Missing support is no outcome: another partner can still confirm it. */
function barOf({ code, standing, awaits }: OpenSafeguard, stated: readonly string[]): 'adverse' | 'pending' | null {
  if (!stated.includes(code) || awaits.length > 0) return null;
  return standing === 'adverse' ? 'adverse' : 'pending';
}

/** What stands open, gravest first: why, whose turn it is, and what to do. */
export function openView(standing: CaseSnapshot, { openSafeguards, clearance }: DerivedState, facts: Facts) {
  const { bars } = statedConcerns(standing, clearance);
  return [...openSafeguards].sort(byWeight).map((open) => {
    const { whose, step } = nextStep(open, standing);
    const guidance = isCore(open.code) ? PROCESS_RULES.guidance[open.code] : undefined;
    return {
      code: open.code,
      title: WORDS.get(open.code) ?? open.code,
      question: guidance?.question ?? null,
      effect: open.effect,
      standing: open.standing,
      bar: barOf(open, bars),
      awaits: open.awaits,
      source: guidance?.sources ?? null,
      awaitsAgeCheck: open.standing === 'unanswered' && awaitingAgeCheck(facts).includes(open.code),
      whose: awaitsCountryData(standing, openSafeguards, open) ? 'analyst' : whose,
      nextStep: step,
      lift: nextLiftSignature(standing, open.code, openSafeguards),
    };
  });
}
