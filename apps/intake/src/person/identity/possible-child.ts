import { UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, Facts } from '@safeguard/contracts';

interface Revision {
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
}

/** Whether a traveller is a child or of doubtful age, for identity matching. The database's `may_be_child` gives the same result. */
export function mayBeChild({ facts, persons }: Revision, personRef: string): boolean {
  const person = persons.find((each) => each.personRef === personRef);
  if (person === undefined) return false;
  const countsAsChild = person.role === 'principal' ? facts.isChild : person.countsAsChild;
  return UNDER_18.includes(person.ageBand) || person.ageBand === 'unknown' || countsAsChild === 'yes';
}
