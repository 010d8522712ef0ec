import { agesOf } from '../../case/state/case-snapshot.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { FamilyMember } from './departure-obstacles.js';

/** For which others of its family a return need not wait, by case reference. */
export interface LetGo {
  /** Closed, and not because the person stays behind or has died: that takes a separation. */
  readonly gone: readonly string[];
  /** A separation was decided since they belong to the family. */
  readonly separated: readonly string[];
  /** Their departure is recorded on this very journey. */
  readonly boarded: readonly string[];
  /** A child is on their return, or may be, that has not left. */
  readonly withChildHere: readonly string[];
}

/** Case references of the others who are known to be adults. */
export const familyAdults = (standing: CaseSnapshot, party: readonly CaseSnapshot[]): string[] =>
  party.filter((other) => other.returnId !== standing.returnId && agesOf(other).isAdult).map(({ caseRef }) => caseRef);

/** The others of a family as G-14 sees them; `aboard`: whom the journey serves, by case reference, if there is one; `cleared`: who could board it. A draft counts: somebody was about to travel along. */
export function familyOf(
  standing: CaseSnapshot,
  party: readonly CaseSnapshot[],
  aboard: readonly string[] | undefined,
  { gone, separated, boarded, withChildHere }: LetGo,
  cleared: readonly string[],
): FamilyMember[] {
  return party
    .filter(({ returnId }) => returnId !== standing.returnId)
    .map((other) => ({
      returnId: other.caseRef, // named in problems: the internal key stays inside
      ended: gone.includes(other.caseRef),
      separated: separated.includes(other.caseRef),
      departed: other.departure !== null,
      cleared: cleared.includes(other.caseRef),
      travelsAlong: aboard?.includes(other.caseRef) ?? true, // without a journey nobody leaves at all
      boarded: boarded.includes(other.caseRef),
      adult: agesOf(other).isAdult,
      hasChildHere: withChildHere.includes(other.caseRef),
    }));
}

/** All that an authority learns of the relatives whose cases others have. */
export interface FamilyElsewhere {
  readonly isWaitedFor: boolean;
  readonly childStays: boolean;
  /** One of them is a child, or may be. */
  readonly concernsChild: boolean;
}

/** All of them as one member. It never leaves along: nobody here can book it, or ask whether its clearance stands (G-10). */
export const memberElsewhere = ({ isWaitedFor, childStays }: FamilyElsewhere): FamilyMember => ({
  returnId: 'family-elsewhere',
  separated: !isWaitedFor,
  hasChildHere: childStays,
  ...{ ended: false, departed: false, cleared: false, travelsAlong: false, boarded: false, adult: false },
});
