import { foundAgainst } from '@safeguard/contracts';
import type { EvidenceRecord, FactsOnRecord, ServiceCode } from '@safeguard/contracts';
import { DatedEvidence, decide } from '@safeguard/rules';
import type { Condition, EvidenceOnFile, Mode, Reading } from '@safeguard/rules';
import type { NeededService } from './need/support-need.js';
import { EVIDENCE_PER_PERSON, EVIDENCE_RULES } from './service-catalogue.js';
import type { ServiceCatalogue } from './service-catalogue.js';

/** A message holds twenty, and one may be `ADDED`. */
const MAX_REASONS = 19;
/** Reason of a service that is required whatever the facts. */
const ALWAYS = 'always';
/** Reason of a service that the officer added to those of the rules (docs/concepts/support.md: may add, never remove). */
export const ADDED = 'added';

/**
 * Whether a favourable record can spare a service. Hearsay cannot: what is required is behind an absolute bar (SG-34, ADR 0011). Nor can a
 * region note: an analyst may have spoken against the region since, which only country-risk knows.
 */
const maySpare = ({ kind, basis }: EvidenceRecord): boolean => basis !== 'stated' && kind !== 'EV-06';

/** The file as it stands on the day it was recorded (docs/concepts/evidence.md: valid through the later of that day and the window). */
export function evidenceOf(
  record: Pick<FactsOnRecord, 'evidence' | 'persons' | 'travelWindow'>,
  today: string,
  rules = EVIDENCE_RULES,
): EvidenceOnFile {
  const persons = record.persons.map((person) => person.personRef);
  const principal = record.persons.flatMap(({ role, personRef }) => (role === 'principal' ? [personRef] : []));
  const question = {
    records: record.evidence.filter((each) => each.outcome === 'adverse' || maySpare(each)),
    today,
    lastDay: record.travelWindow?.latest ?? null,
    // A companion's paper spares the principal no service, and a finding against anybody stands until one speaks for that person (ADR 0011).
    personsFor: (kind: string, records: readonly EvidenceRecord[]): readonly string[] =>
      EVIDENCE_PER_PERSON.includes(kind) ? persons : [...principal, ...foundAgainst(record.persons, records)],
  };
  return new DatedEvidence(question, rules);
}

/** The file as it would stand if no paper ever expired. */
export const lastingEvidenceOf: typeof evidenceOf = ({ evidence, persons, travelWindow }, today) =>
  evidenceOf({ persons, travelWindow, evidence: evidence.map((each) => ({ ...each, validUntil: null })) }, today, {
    ...EVIDENCE_RULES,
    validDays: {},
  });

/**
 * The services a revision requires (docs/reference/generated/codes.md#services), each with the facts that required it, and those the
 * officer added.
 * An unknown fact requires; a reassuring one counts only while its evidence is valid.
 */
export function requiredServices(
  catalogue: ServiceCatalogue,
  facts: FactsOnRecord['facts'],
  evidence: EvidenceOnFile,
  added: readonly ServiceCode[] = [],
  mode: Mode = 'record',
): NeededService[] {
  const reading: Reading = { mode, facts, evidence, flags: {}, servicesThere: false, level: () => undefined };
  const reasons = new Map([...catalogue.services.values()].map(({ code, requiredWhen }) => [code, reasonsFor(requiredWhen, reading)]));
  for (const { services, neededWhen } of catalogue.groups) {
    if (services.some((code) => (reasons.get(code) ?? []).length > 0)) continue;
    for (const code of services) reasons.set(code, reasonsFor(neededWhen, reading));
  }
  for (const code of added) reasons.set(code, [...(reasons.get(code) ?? []), ADDED]);
  return [...reasons].filter(([, why]) => why.length > 0).map(([code, why]) => ({ code, reasons: why }));
}

/** The facts for which a condition holds; none: it does not. */
function reasonsFor(condition: Condition, reading: Reading): string[] {
  const { holds, because } = decide(condition, reading);
  if (!holds) return [];
  const subjects = [...new Set(because.map((atom) => atom.subject))].slice(0, MAX_REASONS);
  return subjects.length === 0 ? [ALWAYS] : subjects;
}
