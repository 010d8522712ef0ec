import { countryOfRegion, UNDER_18 } from '@safeguard/contracts';
import type { CodedPerson, FactName, Facts, FieldProblem } from '@safeguard/contracts';
import { PROCESS_RULES, REPLACEMENTS } from '../../person/rules/process-rules.js';
import type { RiskName, Risks } from '../../person/rules/process-rules.js';
import { principalEvidence } from './principal-evidence.js';
import type { DatedRecord, Filing, WithPersons, IssuedRecord } from './principal-evidence.js';

const { groups, conclusions: CONCLUSIONS, evidence: OTHER_EVIDENCE_RULES } = PROCESS_RULES.newRisks;

/** Facts that count as a new danger only if the case once had another value. Filling in a blank does not change the situation. */
export const SITUATIONS: Risks = { ...groups.forcedReturn, ...groups.emergencyDocument };

export interface WithFactHistory {
  readonly facts: Facts;
  /** The facts of `SITUATIONS` that had another known value in any earlier revision. */
  readonly onceOtherwise: readonly FactName[];
  /** Facts that are unknown now but were known in some revision. Includes `placesOfRisk` if any revision had one. */
  readonly onceKnown: readonly RiskName[];
}

/** Each fact with each value that makes it a danger. The values are the same for every evidence kind. */
export const DANGERS = [...new Map([...CONCLUSIONS, ...OTHER_EVIDENCE_RULES].flatMap(({ risks }) => Object.entries(risks)))].flatMap(
  ([name, values]) => values.map((value) => ({ name: name as FactName, value })),
);

/** The evidence kinds that a new danger can outdate. */
export const RISK_SENSITIVE_KINDS = [...CONCLUSIONS.map(({ evidence }) => evidence), ...OTHER_EVIDENCE_RULES.flatMap(({ kinds }) => kinds)];

/** A current danger that was added after registration, or has been reported again since. */
export interface NewDanger extends Filing {
  readonly name: RiskName;
  /** For `dependentChildren`, the child who joined when the fact was already `yes`. For `placesOfRisk`, the place. */
  readonly which?: string | null;
  /** The fact was unknown in every earlier revision. */
  readonly wasUnknown: boolean;
  /** The records on file when the danger was added, including those retracted since. Absent while the danger is being added. */
  readonly papersThen?: readonly DatedRecord[];
}

export interface WithDangers extends WithPersons {
  readonly facts: Facts;
  readonly newDangers: readonly NewDanger[];
}

/**
 * The age bands that may mean a child. Includes an unknown age, so that stating the age later does not count as a new child. A birthday
 * does not either, if only the birth year is known.
 */
const CHILD_AGE_BANDS = [...UNDER_18, 'unknown'];

export const mayBeAccompanyingChild = ({ role, ageBand, countsAsChild }: CodedPerson): boolean =>
  role === 'accompanying' && (CHILD_AGE_BANDS.includes(ageBand) || countsAsChild === 'yes');

interface TravelDetails {
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
  readonly excludedPlaces: readonly string[];
}

const accompanyingChildren = ({ facts, persons }: TravelDetails): string[] =>
  (facts.dependentChildren === 'yes' ? persons : []).filter(mayBeAccompanyingChild).map(({ personRef }) => personRef);

/**
 * Returns the dangers after the change to `next`: existing dangers that remain, new dangers, and dangers that happen `again` or are
 * replacements.
 */
export function dangersAfter(
  file: WithDangers & WithFactHistory & TravelDetails,
  next: TravelDetails,
  again: readonly RiskName[],
  today: string,
): NewDanger[] {
  const mayBeNew = (name: FactName): boolean => !(name in SITUATIONS) || file.onceOtherwise.includes(name);
  // An adult age counts as a known value for `isChild`, even while the age is still in doubt.
  const wasBlank = (name: FactName): boolean =>
    file.facts[name] === undefined && !file.onceKnown.includes(name) && (name !== 'isChild' || wasBlank('ageBand'));
  const held = DANGERS.filter(({ name, value }) => next.facts[name] === value && mayBeNew(name)).flatMap(({ name, value }) =>
    file.facts[name] === value
      ? file.newDangers.filter((danger) => danger.name === name)
      : [{ name, revision: Infinity, on: today, wasUnknown: wasBlank(name) }],
  );
  const childrenBefore = accompanyingChildren(file);
  const childrenAfter = accompanyingChildren(next);
  const joined = childrenBefore.length === 0 ? [] : childrenAfter.filter((child) => !childrenBefore.includes(child));
  const now = { revision: Infinity, on: today, wasUnknown: false };
  return [
    ...held.filter(({ which }: NewDanger) => which == null || childrenAfter.includes(which)),
    ...joined.map((which) => ({ name: 'dependentChildren' as const, which, ...now })),
    ...next.excludedPlaces.flatMap((which) =>
      file.excludedPlaces.includes(which)
        ? file.newDangers.filter((danger) => danger.which === which)
        : [{ name: 'placesOfRisk' as const, which, ...now, wasUnknown: !file.onceKnown.includes('placesOfRisk') }],
    ),
    ...file.newDangers.filter(({ name }) => name in REPLACEMENTS || name === 'partnerWarning'),
    ...again.map((name) => ({ name, ...now })),
  ];
}

/** Leaves out places of risk outside the destination country, which the travel plan (EV-22) must address. */
const relevantDangers = ({ newDangers, facts }: WithDangers): NewDanger[] =>
  newDangers.filter(({ name, which }) => name !== 'placesOfRisk' || countryOfRegion(which ?? '') === facts.destinationCountry);

/** Returns whether the current change adds a child or a place of risk. These dangers come with no reported risk indicator. */
export const addsChildOrPlace = (file: WithDangers): boolean =>
  relevantDangers(file).some(({ name, revision }) => (name in groups.child || name in groups.place) && revision === Infinity);

/**
 * Returns whether the record was filed before the danger was added. An unknown fact filled in on the filing day counts as copied from the
 * record, not as a later danger.
 */
const isFiledBefore = ({ filed }: DatedRecord, danger: NewDanger): boolean =>
  filed !== undefined && filed.revision < danger.revision && !(danger.wasUnknown && filed.on === danger.on);

/**
 * Returns whether an evidence record takes the danger into account. A record that is no newer than a record filed before the danger counts
 * as a copy of that older record.
 */
function accountsForDanger(danger: NewDanger, evidenceRecord: IssuedRecord, sameKind: readonly DatedRecord[]): boolean {
  if (isFiledBefore(evidenceRecord, danger)) return false;
  return (
    evidenceRecord.validFrom >= danger.on ||
    sameKind.every((old) => !isFiledBefore(old, danger) || old.validFrom < evidenceRecord.validFrom)
  );
}

function recordsPredatingDangers<P extends IssuedRecord>(sameKind: readonly P[], dangers: Risks, file: WithDangers): P[] {
  const weighed = relevantDangers(file).filter(({ name }) => name in dangers);
  return sameKind.filter((evidenceRecord) =>
    weighed.some(
      (danger) =>
        !accountsForDanger(danger, evidenceRecord, [...sameKind, ...principalEvidence(evidenceRecord.kind, danger.papersThen ?? [], file)]),
    ),
  );
}

/**
 * Returns the evidence records that predate a danger, except assessments and certificates. Those still count, because they address older
 * findings and also cover companions. `outdatedByDanger` handles the conclusions drawn from them.
 */
export function evidenceBeforeDanger<P extends IssuedRecord>(records: readonly P[], file: WithDangers): P[] {
  return OTHER_EVIDENCE_RULES.flatMap(({ kinds, risks }) =>
    kinds.flatMap((kind) => recordsPredatingDangers(principalEvidence(kind, records, file), risks, file)),
  );
}

/**
 * Returns the conclusions that, on the `lastDay` of travel, rest only on records from before a danger. Each fact is set to the value that
 * requests a new conclusion.
 */
export function outdatedByDanger(records: readonly IssuedRecord[], file: WithDangers, own: Facts, lastDay: string): Facts {
  const isValidOnLastDay = ({ validUntil }: IssuedRecord): boolean => validUntil === null || validUntil >= lastDay;
  const outdated = CONCLUSIONS.filter((conclusion) => {
    if (!conclusion.reassuring.includes(own[conclusion.fact])) return false;
    const sameKind = principalEvidence(conclusion.evidence, records, file);
    const old = recordsPredatingDangers(sameKind, conclusion.risks, file);
    const newer = sameKind.filter((evidenceRecord) => !old.includes(evidenceRecord) && evidenceRecord.basis !== 'stated');
    // The review uses whichever record is still valid on the last day.
    return old.some(isValidOnLastDay) ? !newer.some(isValidOnLastDay) : old.length > 0 && newer.length === 0;
  });
  return Object.fromEntries(outdated.map(({ fact, awaited }) => [fact, awaited]));
}

/** Reports a problem for each `outdated` conclusion that the change tries to set again. */
export function outdatedConclusionProblems(outdated: Facts, before: Facts): FieldProblem[] {
  return CONCLUSIONS.filter(({ fact, reassuring }) => fact in outdated && !reassuring.includes(before[fact])).map(({ fact, evidence }) => ({
    pointer: `/facts/${fact}`,
    rule: 'new-danger',
    detail: `a new risk or change was recorded after the last ${evidence}: add a newer one that is valid through the travel window (if dated the same day, give it its own document reference)`,
  }));
}
