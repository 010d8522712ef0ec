import { withFindings } from '@safeguard/contracts';
import type { CodedPerson, DestinationLevel, EvidenceRecord, Residual } from '@safeguard/contracts';
import { DatedEvidence } from '@safeguard/rules';
import type { Atom, Reading } from '@safeguard/rules';
import { destinationLevel } from '../country/destination-level.js';
import { readDimensions } from '../country/dimension-level.js';
import { flagsTogether, reachedPast } from '../country/profile.js';
import type { DestinationReading } from '../country/profile.js';
import { evidenceOf, readingsOf } from '../review/case-readings.js';
import { withDerivedFacts } from '../review/derived-facts.js';
import { evaluateReview } from '../review/evaluate-review.js';
import type { Review } from '../review/evaluate-review.js';
import type { ReviewCase } from '../review/review-case.js';
import { rulebookFor } from '../rulebook/compile-rulebook.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { ExampleInput, ExampleResult } from './example-input.js';
import type { ServiceNeed } from './service-need.loader.js';

/** Any day will do where nothing is dated. */
const SOME_DAY = '2026-01-15';

/**
 * A paper that bears no date is of today, and never newer than a finding of its kind against the return: nobody can say that it answers
 * that finding, and on one day the finding counts.
 */
function datedBeforeFindings(record: EvidenceRecord, all: readonly EvidenceRecord[], today: string): EvidenceRecord {
  const against = all.filter(
    ({ kind, outcome, validUntil }) => kind === record.kind && outcome === 'adverse' && (validUntil === null || validUntil >= today),
  );
  const [first = today] = [today, ...against.map(({ validFrom }) => validFrom)].sort();
  return { ...record, validFrom: first };
}

/** Dates every record to its end, so that what is listed as valid on the planned date is, beside records that run out before. */
function recordsOf(input: ExampleInput, rulebook: Rulebook, today: string): EvidenceRecord[] {
  const file = new DatedEvidence({ records: [], today, lastDay: null, personsFor: () => [] }, rulebook.evidence);
  const all = rulebook.safeguards.map(({ code }) => code);
  const given = input.evidence ?? [];
  const records = given.map((one): EvidenceRecord => {
    const record: EvidenceRecord = {
      outcome: 'favourable',
      basis: 'issued',
      // Whose consent counts for a child as well.
      issuerRole: 'guardian',
      validFrom: today,
      validUntil: null,
      safeguards: all,
      ...(typeof one === 'string' ? { kind: one } : one),
    };
    return typeof one === 'string' ? record : { ...record, validUntil: file.lastDayOf(record) };
  });
  return records.map((record, index) => {
    const one = given[index];
    const isDated = typeof one === 'object' && one.validFrom !== undefined;
    return isDated || record.outcome === 'adverse' ? record : datedBeforeFindings(record, records, today);
  });
}

const coded = (person: NonNullable<ExampleInput['persons']>[number]): CodedPerson => ({
  ageBand: 'unknown',
  gender: 'unknown',
  destinationAdmission: 'unknown',
  travelFitness: 'unknown',
  bestInterestsOutcome: 'unknown',
  childHeard: 'unknown',
  ...person,
});

/** As intake would put it on record: with what adverse findings say of the facts (docs/concepts/evidence.md). */
function reviewCaseOf(input: ExampleInput, rulebook: Rulebook, today: string): ReviewCase {
  const evidence = recordsOf(input, rulebook, today);
  const persons = (input.persons ?? []).map(coded);
  const told = { facts: withDerivedFacts(input.facts ?? {}, persons), persons };
  return {
    ...withFindings(told, evidence, today),
    evidence,
    ...(input.state === undefined ? {} : { state: input.state }),
    travelWindow: input.travelWindow === undefined ? { earliest: today, latest: today } : input.travelWindow,
  };
}

function destinationOf(input: ExampleInput, rulebook: Rulebook, today: string): DestinationReading {
  const rules = rulebook.content.destination;
  const { level: stated, flags: said = {}, indicators = [], crisisSince, crisisOnTheWaySince, ...given } = input.destination ?? {};
  const flags = flagsTogether(said, rules);
  const nowhere = { region: null, publisher: '', edition: '', referencePeriod: '', licence: '', source: '', importId: '', checksum: '' };
  const read = readDimensions(
    indicators.map((value) => ({ ...nowhere, ...value })),
    rules,
    today,
  );
  const dimensions = Object.fromEntries(read.map(({ code, level }) => [code, (given[code] as DestinationLevel | undefined) ?? level]));
  const level = stated ?? destinationLevel(dimensions, rules, read);
  // Behind a level that is merely stated stand dimensions that nobody wrote down.
  const gaps = Object.values(stated === undefined ? dimensions : given).includes('unknown');
  const profileIncomplete = level === 'unknown' || gaps ? ('yes' as const) : ('no' as const);
  const reading: DestinationReading = {
    level,
    dimensions,
    read,
    flags: { profileIncomplete, placeWarned: 'no', ...flags },
    notes: [],
    changesOn: null,
    crisisSince: flags['regionAffected'] === 'yes' ? (crisisSince ?? null) : null,
    crisisNow: flags['crisisEvent'] === 'no' ? null : (crisisSince ?? null),
  };
  return reachedPast(reading, crisisOnTheWaySince ?? null);
}

/** What is said to be both confirmed and declined is not relied on. */
const isConfirmed = ({ confirmed = [], declined = [] }: ExampleInput, code: string): boolean =>
  confirmed.includes(code) && !declined.includes(code);

/** An example as conditions see it: as it stands on record, and what of the support asked for is there. */
export interface ExaminedExample {
  readonly review: Review;
  readonly record: Reading;
  readonly required: readonly string[];
  /** A group of services (`svc`, `svcAny`), or, for null, every required one. */
  isThere(group: readonly string[] | null): boolean;
}

export function examine(input: ExampleInput, whole: Rulebook, needOf: ServiceNeed): ExaminedExample {
  const rulebook = rulebookFor(whole, input.state);
  const today = input.asOf ?? SOME_DAY;
  const review = reviewCaseOf(input, rulebook, today);
  const dated = { ...rulebook, evidence: { ...rulebook.evidence, validDays: {} } };
  const destination = destinationOf(input, rulebook, today);
  const record = readingsOf(review, destination, dated, evidenceOf(review, destination, dated, today))('record', false);
  const required = needOf(record);
  const areConfirmed = (codes: readonly string[]): boolean => codes.every((code) => isConfirmed(input, code));
  return {
    review: evaluateReview(review, destination, dated, today),
    record,
    required,
    isThere: (group) => {
      if (group === null) return review.travelWindow !== null && areConfirmed(required);
      // At least one of them is required here, and every one that is required is confirmed (docs/reference/generated/codes.md#services).
      const needed = group.filter((code) => required.includes(code));
      return needed.length > 0 && areConfirmed(needed);
    },
  };
}

/** What is true of each part of a condition; parts that ask for services are answered by what is confirmed. */
export const truthIn =
  (one: ExaminedExample) =>
  (atom: Atom): boolean => {
    if (atom.kind === 'service') return one.isThere(atom.group ?? []);
    return atom.kind === 'deferred' ? one.isThere(null) : atom.test(one.record);
  };

function standingOfResidual(residual: Residual, required: readonly string[], declined: readonly string[]): string {
  const needed = residual.requiredServices === true ? required : (residual.alternatives ?? []).flat(2);
  const isDeclined = needed.some((code) => required.includes(code) && declined.includes(code));
  return isDeclined ? residual.standingDeclined : residual.standingUnasked;
}

/** Works an example to its end: review, required services, and the residuals resolved against what is confirmed. */
export function workExample(input: ExampleInput, rulebook: Rulebook, needOf: ServiceNeed): ExampleResult {
  const examined = examine(input, rulebook, needOf);
  const { review, required } = examined;
  const standing: Record<string, string> = {};
  const lists = { notApplicable: [] as string[], satisfied: [] as string[], open: [] as string[] };
  const holds = ({ requiredServices, alternatives = [] }: Residual): boolean =>
    requiredServices === true ? examined.isThere(null) : alternatives.some((groups) => groups.every((group) => examined.isThere(group)));
  for (const { code, status, standing: open, residual } of review.safeguards) {
    const isOpen = status === 'open' || (residual !== undefined && !holds(residual));
    if (isOpen)
      standing[code] = residual === undefined ? (open ?? 'adverse') : standingOfResidual(residual, required, input.declined ?? []);
    lists[status === 'not-applicable' ? 'notApplicable' : isOpen ? 'open' : 'satisfied'].push(code);
  }
  return {
    individualLevel: review.levels.individual,
    overallLevel: review.levels.overall,
    factors: review.factors,
    ...lists,
    standing,
    requiredServices: required,
    unconfirmedServices: required.filter((code) => !isConfirmed(input, code)),
  };
}
