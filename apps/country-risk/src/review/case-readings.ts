import { addDays } from '@safeguard/contracts';
import type { EvidenceRecord } from '@safeguard/contracts';
import { DatedEvidence } from '@safeguard/rules';
import type { EvidenceOnFile, Mode } from '@safeguard/rules';
import { NOTED_KIND } from '../country/profile.js';
import type { DestinationReading } from '../country/profile.js';
import { rulebookFor } from '../rulebook/compile-rulebook.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import type { ReadingRules } from '../rulebook/rulebook-content.js';
import { CaseReading } from './case-reading.js';
import { withDeterminations } from './determinations.js';
import { factsAsRead, personsConcerned, recordsGiven } from './persons.js';
import type { ReviewCase } from './review-case.js';
import type { Readings } from './standing.js';

/** The file of a case as it stands on a day, with the region notes that country-risk itself holds. */
export function evidenceOf(review: ReviewCase, destination: DestinationReading, rulebook: Rulebook, today: string): DatedEvidence {
  const { content, evidence } = rulebookFor(rulebook, review.state);
  const rules = content.reading.evidence;
  const overtakenBy = overtaking(destination, rules);
  const asked = {
    today,
    lastDay: review.travelWindow?.latest ?? null,
    personsFor: personsConcerned(review.persons, review.facts, rules),
    ...(overtakenBy === null ? {} : { overtakenBy }),
  };
  let given = withDeterminations(recordsGiven(review, rules), review, today);
  if (rules.worseningByMoment === true) given = withoutEarlierAnswers(given, destination.worseAt, rules.saysNothingOfLaterWorsening);
  if (rules.advisoryByMoment === true) given = withoutEarlierAnswers(given, destination.advisoryAt, rules.saysNothingOfLaterAdvisory);
  const isAgainst = (kind: string): boolean => new DatedEvidence({ ...asked, records: given }, evidence).isAgainst(kind);
  const onFile = withoutUnknowing(given, rules, isAgainst);
  // A note on the file does not say of which place it speaks: it may be the routine one on the country.
  const records =
    destination.warnings === undefined ? onFile : onFile.filter(({ kind, outcome }) => kind !== NOTED_KIND || outcome === 'adverse');
  // Nor does the routine note know what was found for this person.
  const isFoundForHer = rules.answeredByPaperOnly === true && destination.notes.length > 0 && isAgainst(NOTED_KIND);
  const notes = isFoundForHer ? destination.notes.filter(({ outcome }) => outcome === 'adverse') : destination.notes;
  return new DatedEvidence({ ...asked, records, notes }, evidence);
}

/**
 * By kind the last day whose papers a crisis, an advisory or a worse dimension has overtaken: assessments of its own day too, of others
 * those before it.
 */
function overtaking(
  { crisisSince, crisisNow, advisorySince, worseSince }: DestinationReading,
  rules: ReadingRules['evidence'],
): Record<string, string> | null {
  const assessments = crisisSince === null ? [] : rules.fallsWithCrisis.map((kind) => [kind, crisisSince] as const);
  const notes = crisisNow === null ? [] : (rules.saysNothingOfLaterCrisis ?? []).map((kind) => [kind, addDays(crisisNow, -1)] as const);
  // The later day last: it is the one that stays where both name a safeguard.
  const answers = [
    ...answersBefore(advisorySince, rules.saysNothingOfLaterAdvisory),
    ...answersBefore(worseSince, rules.saysNothingOfLaterWorsening),
  ].sort(([, a], [, b]) => (a < b ? -1 : a > b ? 1 : 0));
  const overtaken = [...assessments, ...notes, ...answers];
  return overtaken.length === 0 ? null : Object.fromEntries(overtaken);
}

function answersBefore(day: string | undefined, within: Readonly<Record<string, readonly string[]>> = {}): (readonly [string, string])[] {
  if (day === undefined) return [];
  return Object.entries(within).flatMap(([kind, safeguards]) =>
    safeguards.map((safeguard) => [`${kind} ${safeguard}`, addDays(day, -1)] as const),
  );
}

/**
 * A date does not tell whether a note came before a worsening or an advisory of its day, and it may be tomorrow's. One that does not
 * say when it was written is of the beginning of its day.
 */
function withoutEarlierAnswers(
  records: readonly EvidenceRecord[],
  moment: string | undefined,
  within: Readonly<Record<string, readonly string[]>> = {},
): readonly EvidenceRecord[] {
  if (moment === undefined) return records;
  return records.map((record) => {
    const { kind, outcome, safeguards, validFrom, writtenAt = `${validFrom}T00:00:00.000Z` } = record;
    if (safeguards === undefined || outcome === 'adverse' || writtenAt >= moment) return record;
    return { ...record, safeguards: safeguards.filter((code) => within[kind]?.includes(code) !== true) };
  });
}

/** A plan for her needs from before she was found unable to decide makes no provision for that, and neither does somebody's word. */
function withoutUnknowing(
  records: readonly EvidenceRecord[],
  { saysNothingOfLaterFinding = {} }: ReadingRules['evidence'],
  isAgainst: (kind: string) => boolean,
): readonly EvidenceRecord[] {
  const findings = records.filter(({ outcome }) => outcome === 'adverse');
  if (findings.length === 0) return records;
  return records.filter(({ kind, outcome, basis, validFrom }) => {
    const found = saysNothingOfLaterFinding[kind];
    if (found === undefined || outcome === 'adverse') return true;
    const isUnknowing = findings.some((finding) => finding.kind === found && (basis === 'stated' || validFrom < finding.validFrom));
    return !isUnknowing || !isAgainst(found);
  });
}

/** Readings of a case, each made once. */
export function readingsOf(review: ReviewCase, destination: DestinationReading, rulebook: Rulebook, evidence: EvidenceOnFile): Readings {
  const file = { facts: factsAsRead(review), evidence, destination, rulebook };
  const made = new Map<Mode, CaseReading>();
  const madeWithServices = new Map<Mode, CaseReading>();
  return (mode, servicesThere) => {
    const those = servicesThere ? madeWithServices : made;
    let reading = those.get(mode);
    if (reading === undefined) {
      reading = new CaseReading(file, mode, servicesThere);
      those.set(mode, reading);
    }
    return reading;
  };
}
