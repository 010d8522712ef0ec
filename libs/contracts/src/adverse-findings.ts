import type { FieldProblem } from './coded-facts.js';
import type { EvidenceRecord } from './vocabulary/evidence.js';
import { ADVERSE_FINDING_FACTS, FACTS } from './vocabulary/facts.js';
import type { FactName, Facts } from './vocabulary/facts.js';
import type { FactDeclaration } from './vocabulary/facts/declaration.js';

/** The fields of a traveller that adverse findings concern. */
export interface FindingSubject {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
  readonly travelFitness?: string;
  readonly bestInterestsOutcome?: string;
}

/** Whether the record concerns that person. A record that names no person concerns everybody. */
export function concerns(record: EvidenceRecord, personRef: string): boolean {
  return record.persons === undefined || record.persons.length === 0 || record.persons.includes(personRef);
}

/**
 * Returns the persons to whom a finding still applies. A consent (EV-12) counts only for current travellers. A finding of danger still
 * applies after its person has been removed from the return.
 */
function stillNamed({ kind, persons = [] }: EvidenceRecord, travelling: readonly { readonly personRef: string }[]): readonly string[] {
  if (kind !== 'EV-12' || travelling.length === 0) return persons;
  return persons.filter((named) => travelling.some(({ personRef }) => personRef === named));
}

/**
 * Returns everybody whom an adverse record concerns. This includes persons since removed from the return, unless the finding is about
 * consent.
 */
export function personsWithAdverseFindings(
  persons: readonly { readonly personRef: string }[],
  records: readonly EvidenceRecord[],
): string[] {
  const against = records.filter(({ outcome }) => outcome === 'adverse');
  if (against.length === 0) return [];
  const refs = new Set([...persons.map(({ personRef }) => personRef), ...against.flatMap((record) => stillNamed(record, persons))]);
  return [...refs].filter((personRef) => against.some((record) => concerns(record, personRef)));
}

/** Values that an adverse finding does not overwrite. A withdrawn consent is stronger than a refused one. */
const STRONGER_VALUES: readonly string[] = ['withdrawn'];

/** The facts that each traveller has separately. */
const PER_PERSON_FACTS: readonly FactName[] = ['travelFitness', 'bestInterestsOutcome'];

interface Finding {
  readonly name: FactName;
  readonly value: string;
  readonly record: EvidenceRecord;
  /** Whether the finding concerns that person and no later favourable finding overrides it. Pass undefined for any person. */
  concerns(personRef: string | undefined): boolean;
  /**
   * Whether the finding applies to the return's own facts. A per-person finding applies only if it concerns the principal. Any other
   * finding always applies.
   */
  readonly setsFact: boolean;
}

/**
 * Returns the facts that adverse records set until they are overridden. A record applies at once even if dated tomorrow, because it may
 * already be tomorrow east of Greenwich.
 */
function findings(evidence: readonly EvidenceRecord[], asOf: string, travelling: readonly FindingSubject[]): Finding[] {
  const principal = travelling.find(({ role }) => role === 'principal')?.personRef;
  const everybody = travelling.length === 0 ? [undefined] : travelling.map(({ personRef }) => personRef);
  const isAbout = (record: EvidenceRecord, personRef: string | undefined): boolean =>
    personRef === undefined || concerns(record, personRef);
  return evidence.flatMap((record) => {
    const [name, value] = ADVERSE_FINDING_FACTS[record.kind] ?? [];
    if (record.outcome !== 'adverse' || name === undefined || value === undefined) return [];
    // An expired finding still outweighs older evidence. If another kind of evidence shows the fact, a check of that kind would miss the
    // finding.
    const { evidence: shownBy }: FactDeclaration = FACTS[name];
    const hasExpired = record.validUntil !== null && record.validUntil < asOf;
    if (hasExpired && shownBy === record.kind) return [];
    // A mere statement overrides no finding, because most findings lead to a legal bar (docs/concepts/evidence.md).
    const overriding = evidence.filter(
      ({ kind, outcome, basis, validFrom }) =>
        (kind === record.kind || (hasExpired && kind === shownBy)) &&
        outcome === 'favourable' &&
        basis !== 'stated' &&
        validFrom > record.validFrom &&
        validFrom <= asOf,
    );
    const stillConcerns = (personRef: string | undefined): boolean =>
      isAbout(record, personRef) && !overriding.some((later) => isAbout(later, personRef));
    const named = record.persons === undefined || record.persons.length === 0 ? everybody : stillNamed(record, travelling);
    const setsFact = PER_PERSON_FACTS.includes(name) ? stillConcerns(principal) : named.some(stillConcerns);
    return [{ name, value, record, concerns: stillConcerns, setsFact }];
  });
}

export interface StatedFacts<P extends FindingSubject = FindingSubject> {
  readonly facts: Facts;
  readonly persons: readonly P[];
}

/** The companions that a personal finding is about. */
const companions = <P extends FindingSubject>(finding: Finding, { persons }: StatedFacts<P>): readonly P[] =>
  PER_PERSON_FACTS.includes(finding.name)
    ? persons.filter(({ role, personRef }) => role === 'accompanying' && finding.concerns(personRef))
    : [];

/**
 * Returns a problem, naming the fact and the kind of evidence, for each stated fact that contradicts an active adverse finding.
 * @param travelling everybody on record, if `stated` lists only the persons that a request changes
 */
export function contradictionsWithFindings(
  stated: StatedFacts,
  evidence: readonly EvidenceRecord[],
  asOf: string,
  travelling: readonly FindingSubject[] = stated.persons,
): FieldProblem[] {
  return findings(evidence, asOf, travelling).flatMap((finding) => {
    const { name, value, record } = finding;
    const denies = (stated: unknown): boolean =>
      typeof stated === 'string' && stated !== 'unknown' && stated !== value && !STRONGER_VALUES.includes(stated);
    const detail = `${name} contradicts the adverse ${record.kind} of ${record.validFrom}: it says ${value}`;
    const own = finding.setsFact && denies(stated.facts[name]) ? [{ pointer: `/facts/${name}`, rule: 'adverse-finding', detail }] : [];
    const others = companions(finding, stated)
      .filter((person) => denies(person[name as 'travelFitness']))
      .map((person) => ({ pointer: `/persons/${String(stated.persons.indexOf(person))}/${name}`, rule: 'adverse-finding', detail }));
    return [...own, ...others];
  });
}

/** Applies the active adverse findings to the facts and persons. */
export function withFindings<P extends FindingSubject>(
  stated: StatedFacts<P>,
  evidence: readonly EvidenceRecord[],
  asOf: string,
): StatedFacts<P> {
  return findings(evidence, asOf, stated.persons).reduce<StatedFacts<P>>((current, finding) => {
    const { name, value } = finding;
    const concerned = companions(finding, current);
    const setsFact = finding.setsFact && !STRONGER_VALUES.includes(current.facts[name] as string);
    return {
      facts: setsFact ? { ...current.facts, [name]: value } : current.facts,
      persons: current.persons.map((person) => (concerned.includes(person) ? { ...person, [name]: value } : person)),
    };
  }, stated);
}
