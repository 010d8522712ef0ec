import type { FieldProblem } from './coded-facts.js';
import type { EvidenceRecord } from './vocabulary/evidence.js';
import { ADVERSE_SETS, FACTS } from './vocabulary/facts.js';
import type { FactDeclaration, FactName, Facts } from './vocabulary/facts.js';

/** Somebody who travels, as far as findings are about her. */
export interface PersonFound {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
  readonly travelFitness?: string;
  readonly bestInterestsOutcome?: string;
}

/** Whether the record says something about that person: about everybody where it names nobody. */
export function concerns(record: EvidenceRecord, personRef: string): boolean {
  return record.persons === undefined || record.persons.length === 0 || record.persons.includes(personRef);
}

/** Whom a finding names. A consent is the word of somebody who travels; a danger stays one when the person it was found for has left. */
function stillNamed({ kind, persons = [] }: EvidenceRecord, travelling: readonly { readonly personRef: string }[]): readonly string[] {
  if (kind !== 'EV-12' || travelling.length === 0) return persons;
  return persons.filter((named) => travelling.some(({ personRef }) => personRef === named));
}

/** Everybody whom some finding among the records is against; also who was taken off the list since, unless it is about consent. */
export function foundAgainst(persons: readonly { readonly personRef: string }[], records: readonly EvidenceRecord[]): string[] {
  const against = records.filter(({ outcome }) => outcome === 'adverse');
  if (against.length === 0) return [];
  const refs = new Set([...persons.map(({ personRef }) => personRef), ...against.flatMap((record) => stillNamed(record, persons))]);
  return [...refs].filter((personRef) => against.some((record) => concerns(record, personRef)));
}

/** A withdrawn consent says more than a refused one. */
const SAYS_MORE: readonly string[] = ['withdrawn'];

/** Findings about a person of her own. */
const PERSONAL: readonly FactName[] = ['travelFitness', 'bestInterestsOutcome'];

interface Finding {
  readonly name: FactName;
  readonly value: string;
  readonly record: EvidenceRecord;
  /** Whether it is about that person, and no later finding of its kind about her is favourable. undefined: whoever it is. */
  concerns(personRef: string | undefined): boolean;
  /** Whether it speaks against the return itself: one about a person of her own where it is the principal, every other whomever it is about. */
  readonly setsFact: boolean;
}

/** What adverse records say of the facts until they are answered. At once: east of Greenwich a paper of tonight bears tomorrow's date. */
function findings(evidence: readonly EvidenceRecord[], asOf: string, travelling: readonly PersonFound[]): Finding[] {
  const principal = travelling.find(({ role }) => role === 'principal')?.personRef;
  const everybody = travelling.length === 0 ? [undefined] : travelling.map(({ personRef }) => personRef);
  const isAbout = (record: EvidenceRecord, personRef: string | undefined): boolean =>
    personRef === undefined || concerns(record, personRef);
  return evidence.flatMap((record) => {
    const [name, value] = ADVERSE_SETS[record.kind] ?? [];
    if (record.outcome !== 'adverse' || name === undefined || value === undefined) return [];
    // Run out, it still outweighs what is older. Where another kind shows the fact, no reading of that kind would know of it.
    const { evidence: shownBy }: FactDeclaration = FACTS[name];
    const hasRunOut = record.validUntil !== null && record.validUntil < asOf;
    if (hasRunOut && shownBy === record.kind) return [];
    // Somebody's word answers no finding: most are behind an absolute bar (docs/concepts/evidence.md).
    const answers = evidence.filter(
      ({ kind, outcome, basis, validFrom }) =>
        (kind === record.kind || (hasRunOut && kind === shownBy)) &&
        outcome === 'favourable' &&
        basis !== 'stated' &&
        validFrom > record.validFrom &&
        validFrom <= asOf,
    );
    const stillConcerns = (personRef: string | undefined): boolean =>
      isAbout(record, personRef) && !answers.some((later) => isAbout(later, personRef));
    const named = record.persons === undefined || record.persons.length === 0 ? everybody : stillNamed(record, travelling);
    const setsFact = PERSONAL.includes(name) ? stillConcerns(principal) : named.some(stillConcerns);
    return [{ name, value, record, concerns: stillConcerns, setsFact }];
  });
}

export interface Told<P extends PersonFound = PersonFound> {
  readonly facts: Facts;
  readonly persons: readonly P[];
}

/** The companions that a personal finding is about. */
const companions = <P extends PersonFound>(finding: Finding, { persons }: Told<P>): readonly P[] =>
  PERSONAL.includes(finding.name) ? persons.filter(({ role, personRef }) => role === 'accompanying' && finding.concerns(personRef)) : [];

/**
 * Stated facts that a standing adverse finding says otherwise about: refused at entry, naming fact and kind of evidence.
 * @param travelling everybody on record, where `told` names only whom a request changes
 */
export function deniedByFindings(
  told: Told,
  evidence: readonly EvidenceRecord[],
  asOf: string,
  travelling: readonly PersonFound[] = told.persons,
): FieldProblem[] {
  return findings(evidence, asOf, travelling).flatMap((finding) => {
    const { name, value, record } = finding;
    const denies = (stated: unknown): boolean =>
      typeof stated === 'string' && stated !== 'unknown' && stated !== value && !SAYS_MORE.includes(stated);
    const detail = `${name} contradicts the adverse ${record.kind} of ${record.validFrom}: it says ${value}`;
    const own = finding.setsFact && denies(told.facts[name]) ? [{ pointer: `/facts/${name}`, rule: 'adverse-finding', detail }] : [];
    const others = companions(finding, told)
      .filter((person) => denies(person[name as 'travelFitness']))
      .map((person) => ({ pointer: `/persons/${String(told.persons.indexOf(person))}/${name}`, rule: 'adverse-finding', detail }));
    return [...own, ...others];
  });
}

/** Facts and persons with what the standing adverse findings say. */
export function withFindings<P extends PersonFound>(told: Told<P>, evidence: readonly EvidenceRecord[], asOf: string): Told<P> {
  return findings(evidence, asOf, told.persons).reduce<Told<P>>((so, finding) => {
    const { name, value } = finding;
    const concerned = companions(finding, so);
    const setsFact = finding.setsFact && !SAYS_MORE.includes(so.facts[name] as string);
    return {
      facts: setsFact ? { ...so.facts, [name]: value } : so.facts,
      persons: so.persons.map((person) => (concerned.includes(person) ? { ...person, [name]: value } : person)),
    };
  }, told);
}
