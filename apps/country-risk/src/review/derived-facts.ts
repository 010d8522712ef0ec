import { UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, Facts } from '@safeguard/contracts';

const SITUATIONS_OF_CHILDREN: readonly unknown[] = ['with-parent', 'separated', 'unaccompanied'];

const isUnknown = (value: unknown): boolean => value === undefined || value === 'unknown';

/**
 * Facts that intake derives, where a case comes from elsewhere (F-ID-06, F-PR-07). Whoever anything says is a child is
 * read as one, also where `isChild` says no: contradictions are refused at entry, and must not end as a child returned like an adult.
 * Where nobody knows the age, or whether it is in doubt, nobody knows that the person is no child either.
 */
export function withDerivedFacts(facts: Facts, persons: readonly Pick<CodedPerson, 'role' | 'ageBand'>[]): Facts {
  const { ageBand, ageInDoubt, childSituation, lgbti, minorityAtRisk } = facts;
  const bands = [ageBand, ...persons.filter(({ role }) => role === 'principal').map((principal) => principal.ageBand)];
  // A situation says how a child travels, not that somebody whose age nobody knows is one; it contradicts only a no.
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
