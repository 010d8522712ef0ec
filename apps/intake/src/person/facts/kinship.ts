import type { Tri } from '@safeguard/contracts';
import { bornBetween, later } from './age.js';
import type { Aged } from './age.js';

/** What a companion is to the principal, in the words that the guards of the database know. */
export const CHILD = ['child', 'son', 'daughter'];
export const PARENT = ['parent', 'mother', 'father'];
export const SIBLING = ['sibling', 'brother', 'sister'];
/** Stands for a relation that the birth dates rule out. It gives no child a parent. */
export const TOO_CLOSE_IN_AGE = 'too-close-in-age';

/** Ours (ADR 0011). */
const YOUNGEST_PARENT_YEARS = 9;

interface Kin extends Aged {
  readonly role: 'principal' | 'accompanying';
  readonly relation?: string;
  readonly child: Tri;
}

/** Age bands alone are compared by the database, which knows no birth date. */
function isTooClose(elder: Kin, younger: Kin, day: string): boolean {
  if (elder.bornOn === undefined && younger.bornOn === undefined) return false;
  const [first, last] = [bornBetween(elder, day)?.earliest, bornBetween(younger, day)?.latest];
  return first !== undefined && last !== undefined && last < later(first, YOUNGEST_PARENT_YEARS);
}

/**
 * Whether what a companion is called would spare a child its guardian, and cannot be true by their ages on `day`.
 * @param isWithParent the principal is said to be with a parent, for whom a carer then stands
 */
export function isRuledOutByAge(person: Kin, all: readonly Kin[], isWithParent: boolean, day: string): boolean {
  const principal = all.find(({ role }) => role === 'principal');
  if (principal === undefined || person === principal) return false;
  const is = (words: readonly string[], { relation = '' }: Kin): boolean => words.includes(relation);
  if (is(CHILD, person)) return person.child !== 'no' && isTooClose(principal, person, day);
  if (is(SIBLING, person)) {
    const parents = all.filter((one) => is(PARENT, one) && !isTooClose(one, principal, day));
    return person.child !== 'no' && parents.length > 0 && parents.every((parent) => isTooClose(parent, person, day));
  }
  const standsAsParent = is(PARENT, person)
    ? all.some((one) => one.child !== 'no' && (one === principal || is(SIBLING, one)))
    : isWithParent && person.relation === 'carer';
  return standsAsParent && isTooClose(person, principal, day);
}
