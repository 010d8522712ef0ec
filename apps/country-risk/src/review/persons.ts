import { concerns, foundAgainst, UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, EvidenceRecord, Facts, Tri } from '@safeguard/contracts';
import type { ReadingRules } from '../rulebook/rulebook-content.js';
import { destinationFacts } from './destination-facts.js';
import type { ReviewCase } from './review-case.js';

/** Least favourable last. */
const FITNESS: readonly string[] = ['fit', 'fit-with-conditions', 'unknown', 'not-assessed', 'unfit'];
const ADMISSION: readonly string[] = ['national', 'permanent-right', 'temporary-right', 'unknown', 'none'];
const DETERMINED: readonly string[] = ['for-return', 'unknown', 'pending', 'none', 'against-return'];
const HEARD: readonly string[] = ['yes', 'unknown', 'no'];
const DEPENDANTS: readonly string[] = ['no', 'unknown', 'yes'];

const childByBand = ({ ageBand, countsAsChild }: CodedPerson): Tri =>
  countsAsChild ?? (UNDER_18.includes(ageBand) ? 'yes' : ageBand === 'unknown' ? 'unknown' : 'no');
/** Whether somebody is a child, or nobody knows that she is none. */
export const mayBeChild = (person: CodedPerson, facts: Facts): boolean =>
  (person.role === 'principal' ? facts.isChild : childByBand(person)) !== 'no';

/** Stands for a child that travels along, or may, and is not on the list: only what names nobody is about her. */
const NOT_LISTED = '';

/**
 * Everybody on the list who may be a child. Where the facts leave room for one travelling along and the list shows none, it is somebody
 * who turned 18 on the way and keeps the safeguards of a child (docs/concepts/lifecycle.md), or a child that nobody has listed.
 */
function childrenAmong(persons: readonly CodedPerson[], facts: Facts): string[] {
  const children = persons.filter((person) => mayBeChild(person, facts));
  const refs = children.map(({ personRef }) => personRef);
  if (persons.length === 0 || facts.dependentChildren === 'no' || children.some(({ role }) => role === 'accompanying')) return refs;
  const justGrownUp = persons.filter(({ role, ageBand }) => role === 'accompanying' && ageBand === '18-20');
  return [...refs, ...(justGrownUp.length === 0 ? [NOT_LISTED] : justGrownUp.map(({ personRef }) => personRef))];
}

/** Who no longer travels and whose last paper is against the return. Once that is answered, nobody renews papers for her. */
function takenOffUnanswered(persons: readonly CodedPerson[], records: readonly EvidenceRecord[]): string[] {
  return foundAgainst(persons, records).filter((ref) => {
    if (persons.length === 0 || persons.some(({ personRef }) => personRef === ref)) return false;
    const hers = records.filter((record) => concerns(record, ref));
    const answers = hers.filter(({ outcome, basis }) => outcome === 'favourable' && basis !== 'stated');
    return hers.some(({ outcome, validFrom }) => outcome === 'adverse' && answers.every((answer) => answer.validFrom <= validFrom));
  });
}

/**
 * Whom a record of a kind must concern (docs/concepts/families.md): everybody, every child, or the principal, and then everybody whom
 * one was against: a real risk for the daughter bars the return of her mother, until something later of that kind speaks for the daughter.
 */
export function personsConcerned(
  persons: readonly CodedPerson[],
  facts: Facts,
  rules: ReadingRules['evidence'],
): (kind: string, records: readonly EvidenceRecord[]) => string[] {
  const refs = (wanted: (person: CodedPerson) => boolean): string[] => persons.filter(wanted).map(({ personRef }) => personRef);
  return (kind, records) => {
    if (rules.forEveryPerson.includes(kind)) return refs(() => true);
    if (rules.forEveryChild.includes(kind)) {
      return [...childrenAmong(persons, facts), ...(rules.answeredByPaperOnly === true ? takenOffUnanswered(persons, records) : [])];
    }
    const principal = refs(({ role }) => role === 'principal');
    if (principal.length === 0 || rules.againstAnybody !== true) return principal;
    return [...new Set([...principal, ...foundAgainst(persons, records)])];
  };
}

/** Records that count: for a child, or somebody who may be one, consent is the guardian's to give (docs/concepts/evidence.md EV-12). */
export function recordsGiven(
  { facts, evidence }: ReviewCase,
  { givenByGuardian = [] }: ReadingRules['evidence'],
): readonly EvidenceRecord[] {
  if (facts.isChild === 'no') return evidence;
  return evidence.filter(
    ({ kind, outcome, issuerRole }) => outcome === 'adverse' || issuerRole === 'guardian' || !givenByGuardian.includes(kind),
  );
}

/** The facts as conditions read them. */
export const factsAsRead = (review: ReviewCase): Facts => ({ ...factsOfAll(review.facts, review.persons), ...destinationFacts(review) });

/** Facts that are derived over everybody who travels, or over every child, least favourable first (docs/concepts/families.md). */
export function factsOfAll(facts: Facts, persons: readonly CodedPerson[]): Facts {
  const others = persons.filter(({ role }) => role === 'accompanying');
  if (others.length === 0) return facts;
  const least = (scale: readonly string[], values: readonly unknown[]): string =>
    scale[Math.max(...values.map((value) => scale.indexOf(typeof value === 'string' ? value : 'unknown')))] ?? 'unknown';
  const children = others.filter((person) => childByBand(person) !== 'no');
  const isChild = facts.isChild !== 'no';
  return {
    ...facts,
    dependentChildren: least(DEPENDANTS, [facts.dependentChildren, ...others.map(childByBand)]),
    travelFitness: least(FITNESS, [facts.travelFitness, ...others.map(({ travelFitness }) => travelFitness)]),
    destinationAdmission: least(ADMISSION, [facts.destinationAdmission, ...others.map(({ destinationAdmission }) => destinationAdmission)]),
    ...(children.length === 0
      ? {}
      : {
          bestInterestsOutcome: least(DETERMINED, [
            ...(isChild ? [facts.bestInterestsOutcome] : []),
            ...children.map(({ bestInterestsOutcome }) => bestInterestsOutcome),
          ]),
          ...(isChild ? { childHeard: least(HEARD, [facts.childHeard, ...children.map(({ childHeard }) => childHeard)]) } : {}),
        }),
  };
}
