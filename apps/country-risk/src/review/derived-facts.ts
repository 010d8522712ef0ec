import { UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, Facts } from '@safeguard/contracts';

const SITUATIONS_OF_CHILDREN: readonly unknown[] = ['with-parent', 'separated', 'unaccompanied'];

const isUnknown = (value: unknown): boolean => value === undefined || value === 'unknown';

/**
 * Derives the facts that intake normally derives, for a case from another source (F-ID-06, F-PR-07). Any indication of a child overrides an
 * `isChild` of `no`. Contradictions are rejected at entry, but must never let a child be returned as an adult. `isChild` is unknown if the
 * age is unknown, or if it is unknown whether the age is in doubt.
 */
export function withDerivedFacts(facts: Facts, persons: readonly Pick<CodedPerson, 'role' | 'ageBand'>[]): Facts {
  const { ageBand, ageInDoubt, childSituation, lgbti, minorityAtRisk } = facts;
  const bands = [ageBand, ...persons.filter(({ role }) => role === 'principal').map((principal) => principal.ageBand)];
  // `childSituation` says how a child travels, not that a person of unknown age is a child. It only overrides an `isChild` of no.
  const isDenied = facts.isChild === 'no' && SITUATIONS_OF_CHILDREN.includes(childSituation);
  const isChild = ageInDoubt === 'yes' || isDenied || bands.some((band) => UNDER_18.some((each) => each === band));
  const isOpen = facts.isChild === 'no' && (bands.every(isUnknown) || isUnknown(ageInDoubt));
  const isExposed = lgbti === 'yes' || minorityAtRisk === 'yes';
  return {
    ...facts,
    ...(isChild ? { isChild: 'yes' } : isOpen ? { isChild: 'unknown' } : {}),
    ...(isExposed ? { exposedGroup: 'yes' } : {}),
  };
}
