import { DatedEvidence } from '@safeguard/rules';
import type { Atom } from '@safeguard/rules';
import { addDays, ADVERSE_SETS, FACTS } from '@safeguard/contracts';
import type { EvidenceRecord, FactDeclaration } from '@safeguard/contracts';
import { NOTED_KIND } from '../country/profile.js';
import type { DestinationReading } from '../country/profile.js';
import { canonicalJson, digestOf } from '../rulebook/canonical.js';
import { rulebookFor } from '../rulebook/compile-rulebook.js';
import type { Rulebook } from '../rulebook/compile-rulebook.js';
import { evidenceOf } from './case-readings.js';
import { factsAsRead } from './persons.js';
import type { ReviewCase } from './review-case.js';

/**
 * What a review reads of a case, without its dates. Two cases with one signature that go to one place come out the same, in every word of
 * the trace, so one review of them is the review of all.
 */
export interface CaseSignature {
  /** How the file was read: other rules of reading make other signatures. */
  readonly scheme: string;
  /** Facts that some rule reads, and what is on file of each kind of evidence. */
  readonly signature: string;
  /** First day on which the file reads differently by the passing of time alone. */
  readonly signatureEnds: string | null;
  /** Last day of the travel window: region notes must hold through it. */
  readonly windowLatest: string | null;
  /** Dates of the oldest and the newest favourable assessment that a crisis would overtake. */
  readonly assessedFirst: string | null;
  readonly assessedLast: string | null;
  /** Records of the kind that a destination's notes are of: read together with them, one by one. */
  readonly ownNotes: boolean;
}

/** A destination that adds nothing to a file and overtakes nothing in it. */
const NOWHERE: DestinationReading = {
  level: 'unknown',
  dimensions: {},
  read: [],
  flags: {},
  notes: [],
  changesOn: null,
  crisisSince: null,
  crisisNow: null,
};

/** Facts that adverse findings set: a finding waits while its fact does (docs/concepts/evidence.md). */
const SET_BY_FINDINGS = Object.values(ADVERSE_SETS).map(([fact]) => fact);

/** Raised whenever a signature comes to tell more files apart: those that are stored are then shared no longer. */
const FORMAT = 2;

interface Scheme {
  readonly digest: string;
  /** Facts that some condition looks at, each reduced to what conditions can tell apart. */
  readonly facts: readonly { readonly name: string; readonly told: (value: unknown) => unknown }[];
  readonly flags: readonly string[];
  readonly levels: readonly string[];
}
const schemes = new WeakMap<Rulebook, Scheme>();
/** As the database writes a uuid, the narrowest key it has. */
const shortDigest = (text: string): string => digestOf(text).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*$/, '$1-$2-$3-$4-$5');

/** What conditions of a rulebook look at, and how it reads a file. */
function schemeOf(rulebook: Rulebook): Scheme {
  const known = schemes.get(rulebook);
  if (known !== undefined) return known;
  const conditions = [rulebook, ...rulebook.ofStates.values()].flatMap(({ safeguards, factors }) => [
    ...safeguards.flatMap(({ applies, met }) => [applies, met]),
    ...factors.map(({ condition }) => condition),
  ]);
  const atoms = conditions.flatMap((condition) => condition.atoms);
  const read = (wanted: Atom['kind'], ...more: string[]): string[] =>
    [...new Set([...atoms.flatMap(({ kind, subject }) => (kind === wanted ? [subject] : [])), ...more])].sort();
  const facts = read('fact', 'isChild', ...SET_BY_FINDINGS).map((name) => ({ name, named: namedValues(name, atoms) }));
  const ofStates = [...rulebook.ofStates].map(([state, { content }]) => [state, content.reading.evidence.validDays]);
  // Signers answer the factors, which no outcome shows: intake is told of every review that is made by another scheme.
  const counted = [rulebook.content.factors, rulebook.content.levels.unknownCountsAs];
  const digest = shortDigest(canonicalJson([FORMAT, facts, rulebook.content.reading, ofStates, counted]));
  const told = facts.map(({ name, named }) => ({ name, told: toldApart(named) }));
  const scheme = { digest, facts: told, flags: read('flag'), levels: read('level') };
  schemes.set(rulebook, scheme);
  return scheme;
}

/** Values of a fact of an open list, such as a region, that conditions name; null for facts whose values are few. */
function namedValues(fact: string, atoms: readonly Atom[]): string[] | null {
  const { kind } = (FACTS as Record<string, FactDeclaration | undefined>)[fact] ?? {};
  if (kind === 'tri' || kind === 'enum' || kind === 'disclosure' || kind === 'integer') return null;
  return atoms.flatMap(({ kind: looksAt, subject, values }) => (looksAt === 'fact' && subject === fact ? (values ?? []) : [])).sort();
}

/** Of an open list conditions see whether a value is known, and which of those that they name it is. */
function toldApart(named: readonly string[] | null): (value: unknown) => unknown {
  if (named === null) return (value) => value ?? null;
  return (value) => (value === undefined || value === 'unknown' || named.includes(value as string) ? (value ?? null) : ['known']);
}

/** Whether a signature was made by the way in which a rulebook reads files. */
export function isSignedFor({ scheme }: Pick<CaseSignature, 'scheme'>, rulebook: Rulebook): boolean {
  return scheme === schemeOf(rulebook).digest;
}

/** Every kind on file as conditions would find it; notes also by the safeguard they name. */
function statesOf(evidence: DatedEvidence, records: readonly EvidenceRecord[], rulebook: Rulebook): string[] {
  const asked = new Set<string>(['EV-18']); // a determination against a child's return weighs as one, without a record
  for (const { kind, safeguards } of records) {
    asked.add(kind);
    if (rulebook.evidence.namesSafeguards.has(kind)) for (const code of safeguards ?? []) asked.add(`${kind} ${code}`);
  }
  return [...asked].sort().map((question) => {
    const [kind = '', safeguard] = question.split(' ');
    return `${question} ${evidence.state(kind, safeguard ?? null)}`;
  });
}

/** A finding is looked at, and so is in the trace, also when it has been answered. */
function findingsIn(records: readonly EvidenceRecord[]): string[] {
  return records.flatMap(({ kind, outcome, safeguards = [] }) => (outcome === 'adverse' ? [[kind, ...safeguards].join(' ')] : [])).sort();
}

/** What of a file tells by how late a crisis, an advisory or a worse dimension its papers are overtaken: the date of the only one, of several all that decides between them, which changes on the day when the signature `ends`. */
function datesThatCount({ evidence, travelWindow }: ReviewCase, { content }: Rulebook, ends: string | null): unknown {
  const {
    saysNothingOfLaterCrisis = [],
    saysNothingOfLaterAdvisory = {},
    saysNothingOfLaterWorsening = {},
    namesSafeguards,
  } = content.reading.evidence;
  const within = (safeguard: string, kind: string): EvidenceRecord[] =>
    evidence.filter(
      (record) => record.kind === kind && (!namesSafeguards.includes(kind) || record.safeguards?.includes(safeguard) === true),
    );
  return [
    evidence.filter(({ kind }) => saysNothingOfLaterCrisis.includes(kind)),
    ...[...Object.entries(saysNothingOfLaterAdvisory), ...Object.entries(saysNothingOfLaterWorsening)].flatMap(([kind, safeguards]) =>
      safeguards.map((safeguard) => within(safeguard, kind)),
    ),
  ].map((papers) =>
    papers.length > 1 ? [papers, travelWindow?.latest ?? null, ends] : papers.map(({ validFrom, writtenAt = '' }) => validFrom + writtenAt),
  );
}

/** The day on which a record begins to count, or on which one that counts has run out. */
function signatureEnds(evidence: DatedEvidence, review: ReviewCase, today: string): string | null {
  const latest = review.travelWindow?.latest ?? today;
  const through = latest > today ? latest : today;
  let first: string | null = null;
  for (const record of review.evidence) {
    const last = evidence.lastDayOf(record);
    const turns = record.validFrom > today ? record.validFrom : last !== null && last >= through ? addDays(last, 1) : null;
    if (turns !== null && (first === null || turns < first)) first = turns;
  }
  return first;
}

/** @param today `YYYY-MM-DD`; the signature holds until `signatureEnds`. */
export function signatureOf(review: ReviewCase, rulebook: Rulebook, today: string): CaseSignature {
  const { digest, facts: read } = schemeOf(rulebook);
  const evidence = evidenceOf(review, NOWHERE, rulebook, today);
  const facts = factsAsRead(review) as Record<string, unknown>;
  const falls = rulebook.content.reading.evidence.fallsWithCrisis;
  const assessed = review.evidence
    .filter(({ kind, outcome, validFrom }) => outcome === 'favourable' && validFrom <= today && falls.includes(kind))
    .map((record) => evidence.madeOn(record))
    .sort();
  const ends = signatureEnds(evidence, review, today);
  const content = JSON.stringify([
    digest,
    read.map(({ name, told }) => told(facts[name])),
    review.facts.isChild ?? null,
    review.travelWindow === null,
    rulebookFor(rulebook, review.state) === rulebook ? null : review.state,
    statesOf(evidence, review.evidence, rulebook),
    findingsIn(review.evidence),
    datesThatCount(review, rulebook, ends),
  ]);
  return {
    scheme: digest,
    signature: shortDigest(content),
    signatureEnds: ends,
    windowLatest: review.travelWindow?.latest ?? null,
    assessedFirst: assessed[0] ?? null,
    assessedLast: assessed.at(-1) ?? null,
    ownNotes: review.evidence.some(({ kind }) => kind === NOTED_KIND),
  };
}

const destinations = new WeakMap<DestinationReading, { readonly rulebook: Rulebook; readonly seen: string }>();

/** What conditions see of a destination, besides the day of the latest crisis that touched it. */
export function seenOf(destination: DestinationReading, rulebook: Rulebook): string {
  const known = destinations.get(destination);
  if (known?.rulebook === rulebook) return known.seen;
  const { flags, levels } = schemeOf(rulebook);
  const dimensions = levels.map((name) => destination.dimensions[name.replace(/^c\./, '')] ?? null);
  const seen = canonicalJson([
    destination.level,
    dimensions,
    flags.map((name) => destination.flags[name] ?? null),
    destination.notes,
    destination.warnings !== undefined,
    destination.crisisNow,
    destination.advisorySince ?? null,
    ...(rulebook.content.reading.evidence.saysNothingOfLaterWorsening === undefined ? [] : [destination.worseSince ?? null]),
    ...(rulebook.content.reading.evidence.worseningByMoment === true ? [destination.worseAt ?? null] : []),
    ...(rulebook.content.reading.evidence.advisoryByMoment === true ? [destination.advisoryAt ?? null] : []),
  ]);
  destinations.set(destination, { rulebook, seen });
  return seen;
}

/**
 * Names all that a review comes out by: cases and times with one key have one verdict. null where a case has to be reviewed by itself: some
 * of its assessments are older than the crisis at its destination and some are not, or it has region notes of its own beside the destination's.
 */
export function verdictKey(of: CaseSignature, destination: DestinationReading, rulebook: Rulebook, today: string): string | null {
  const { crisisSince } = destination;
  const { assessedFirst, assessedLast } = of;
  const isOvertaken = crisisSince !== null && assessedFirst !== null && assessedFirst <= crisisSince;
  if (isOvertaken && assessedLast !== null && assessedLast > crisisSince) return null;
  return keyOfAlike({ ...of, isOvertaken }, destination, rulebook, today);
}

/** The same of cases whose assessments are known to be all older than the latest crisis, or all newer. */
export function keyOfAlike(
  of: Pick<CaseSignature, 'signature' | 'ownNotes' | 'windowLatest'> & { readonly isOvertaken: boolean },
  destination: DestinationReading,
  rulebook: Rulebook,
  today: string,
): string | null {
  const { notes } = destination;
  if (of.ownNotes && notes.length > 0) return null;
  const dated = notes.length === 0 ? '' : `${today} ${of.windowLatest ?? ''}`;
  return shortDigest(`${rulebook.digest} ${of.signature} ${of.isOvertaken ? 'overtaken' : ''} ${dated} ${seenOf(destination, rulebook)}`);
}
