import { isDeepStrictEqual } from 'node:util';
import { concerns } from '@safeguard/contracts';
import type { EvidenceRecord, FactName, Facts, FieldProblem } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { isInForce } from '../../person/facts/evidence-in-force.js';
import {
  isAboutSame,
  isGrave,
  isWarning,
  losesRecruitment,
  nameOf,
  onePerFact,
  paperFor,
  PLACES,
  saidAbout,
  standingWarnings,
  statementsIn,
  unansweredWarnings,
  unsaidBy,
  warnedOf,
} from '../../person/facts/risk-indicators.js';
import type { StatementOnRecord, Statement } from '../../person/facts/risk-indicators.js';
import type { PersonInput } from '../../person/identity/read-persons.js';
import type { KeptEvidence } from '../evidence/evidence-on-file.js';
import { isForPlan } from '../evidence/evidence-scope.js';
import { mayBeChildAlong } from '../evidence/new-risks.js';
import { personsLeftOut } from './next-revision.js';
import type { CaseFile, NextRevision } from './next-revision.js';
import type { ReturnPatch } from './read-patch.js';
import { enteredByAnybody, saidByOthers } from './statement-authors.queries.js';

/** A change as it is asked for. */
export interface Change {
  readonly returnId: string;
  readonly file: CaseFile;
  readonly patch: ReturnPatch;
  readonly retracts: readonly string[];
  readonly today: string;
}

/** Records on file that are good for the place and the days. */
export const countingNow = ({ evidence, travelWindow, facts }: CaseFile): KeptEvidence[] =>
  evidence.filter((record) => isForPlan(record, travelWindow, facts));

export function countingAfter({ file, patch, retracts }: Change): KeptEvidence[] {
  const evidence = file.evidence.filter(({ evidenceId }) => !retracts.includes(evidenceId));
  const travelWindow = patch.travelWindow === undefined ? file.travelWindow : patch.travelWindow;
  return countingNow({ ...file, evidence, travelWindow, facts: { ...file.facts, ...patch.facts } });
}

/** For each person the favourable records that hold today. */
export const papersAmong =
  ({ file, today }: Change, kept: readonly KeptEvidence[], added: readonly EvidenceRecord[]) =>
  (companion: string | null): EvidenceRecord[] => {
    const person = companion ?? file.persons.find(({ role }) => role === 'principal')?.personRef ?? '';
    const hers = [...kept.filter(({ about }) => about?.includes(person) ?? true), ...added.filter((record) => concerns(record, person))];
    return hers.filter((record) => isInForce(record, today, null));
  };

const refsOf = (persons: readonly { readonly personRef: string }[]): string[] => persons.map(({ personRef }) => personRef);

async function saidOf(
  tx: Tx,
  { returnId, file }: Change,
  statements: readonly Statement[],
  travelling = refsOf(file.persons),
): Promise<StatementOnRecord[]> {
  if (statements.length === 0) return [];
  return saidAbout(statements, await saidByOthers(tx, returnId, [...new Set(statements.map(({ name }) => name))]), travelling);
}

/** What the request itself says: what time or a finding changes has rules of its own, and that somebody has grown up is shown by her age. */
export function statedIn({ facts, unknown, persons }: ReturnPatch, { after }: NextRevision): Statement[] {
  const doubtful = statementsIn(after).filter(({ value }) => value !== 'not-a-child' || after.facts.isChild !== 'no');
  return doubtful.filter(({ name, companion }) =>
    companion === null ? name in facts || unknown.includes(name as FactName) : persons !== undefined,
  );
}

/** Warnings from outside the authority that a change unsays, whoever makes it: it has identifiers of its own, and chooses whom it lets in. */
export async function warningsUnsaid(tx: Tx, change: Change, next: NextRevision): Promise<StatementOnRecord[]> {
  const unsaid = unsaidBy(statementsIn(change.file), statedIn(change.patch, next));
  // Whoever is taken off may have been entered a second time before: what that entry says is said only now.
  const isAnybodyGone = personsLeftOut(change.file, next).length > 0;
  const ofOthers = isAnybodyGone ? unsaidBy([], statementsIn(next.after)).filter(({ companion }) => companion !== null) : [];
  const warnings = standingWarnings(await saidOf(tx, change, [...unsaid, ...ofOthers], refsOf(next.after.persons)));
  const ofValues = warnings.filter((warning) => {
    const stated = unsaid.filter((one) => isAboutSame(one, warning));
    const isPassedOn = ofOthers.some((one) => isAboutSame(one, warning)) && !warning.among.includes(warning.companion ?? '');
    return isPassedOn || (stated.length > 0 && stated.every(({ value }) => value !== warning.value));
  });
  return [...ofValues, ...(await placesUnsaid(tx, change, next))];
}

async function placesUnsaid(tx: Tx, { returnId, file }: Change, { after }: NextRevision): Promise<StatementOnRecord[]> {
  if (isDeepStrictEqual(file.facts[PLACES], after.facts[PLACES])) return [];
  return standingWarnings(await saidByOthers(tx, returnId, [PLACES])).filter((said) => losesRecruitment(said, file.facts, after.facts));
}

/** Of those, the ones that no newer paper answers. */
export function overruledWarnings(unsaid: readonly StatementOnRecord[], change: Change, next: NextRevision): FieldProblem[] {
  return onePerFact(unansweredWarnings(unsaid, papersAmong(change, countingAfter(change), next.added))).map((one) =>
    warnedOf(one, next.after.persons),
  );
}

/**
 * Warnings that somebody outside gives although the file says so already: from now on they are that person's, not the officer's to undo.
 * Each by `nameOf`.
 */
export async function repeatedWarnings(tx: Tx, change: Change, by: string, ofChildren: readonly Statement[]): Promise<string[]> {
  const valueFor = (one: Statement): string | undefined =>
    (one.companion === null ? asAsked(one, change.patch) : ofChildren.find((child) => isAboutSame(child, one)))?.value;
  const repeated = statementsIn(change.file).filter((one) => isWarning(one) && valueFor(one) === one.value);
  const said = (await saidOf(tx, change, repeated)).filter((one) => one.by === by);
  const hers = unansweredWarnings(said, papersAmong(change, countingNow(change.file), []));
  return repeated.filter((one) => hers.find((word) => isAboutSame(word, one))?.value !== one.value).map(nameOf);
}

/** With the value that the request gives it; unknown where it gives none. */
export function asAsked(statement: Statement, { facts, persons }: ReturnPatch): Statement {
  const of: object | undefined = statement.companion === null ? facts : persons?.find(({ personRef }) => personRef === statement.companion);
  return { ...statement, value: (of as Record<string, string> | undefined)?.[statement.name] ?? 'unknown' };
}

/**
 * A guardian cannot name persons, and what she says of a child's best interests on a mother's return is about no mother. A warning is heard
 * for every child who travels along; anything milder, where nobody else has warned. Of the authority only a word against counts.
 * @param outsider her account; null for the authority
 */
export async function meantForChildren(tx: Tx, change: Change, outsider: string | null): Promise<Statement[]> {
  const { file, patch } = change;
  const value = patch.facts.bestInterestsOutcome as string | undefined;
  if (value === undefined || (outsider === null && value !== 'against-return')) return [];
  const now = file.persons
    .filter(mayBeChildAlong)
    .map(({ personRef, bestInterestsOutcome }) => ({ name: 'bestInterestsOutcome', companion: personRef, value: bestInterestsOutcome }));
  const said = await saidOf(tx, change, now);
  const isHeard = (child: Statement): boolean => {
    const before = beforeHer(child, said, outsider);
    if (isWarning({ ...child, value })) return before !== 'against-return' || value === before;
    // Of somebody who may be a child herself it may be said of her alone: it then takes back no more than a word of the same guardian.
    return !isWarning({ ...child, value: before }) && (file.facts.isChild === 'no' || before !== child.value);
  };
  return now.filter(isHeard).map((child) => ({ ...child, value }));
}

/** What a fact was before the words by which somebody brought it to its value; that value where the last word is another's. */
function beforeHer(now: Statement, said: readonly StatementOnRecord[], her: string | null): string {
  let { value } = now;
  for (const word of said.filter((one) => isAboutSame(one, now))) {
    if (word.by !== her || word.value !== value) break;
    value = word.was ?? 'unknown';
  }
  return value;
}

/** Warnings that only a paper had answered which counts no more: it is taken back, or was made for another place. */
export async function warnedOfAgain(tx: Tx, change: Change): Promise<Statement[]> {
  const [before, after] = [countingNow(change.file), countingAfter(change)];
  const fallen = before.filter((record) => record.outcome === 'favourable' && !after.includes(record)).map(({ kind }): string => kind);
  if (fallen.length === 0) return [];
  const reassuring = statementsIn(change.file).filter((one) => !isGrave(one) && !isGrave(asAsked(one, change.patch)));
  const said = await saidOf(
    tx,
    change,
    reassuring.filter(({ name }) => fallen.includes(paperFor(name))),
  );
  // A paper that has run out since was the answer all the same.
  const lasting = before.map((record) => ({ ...record, validUntil: null }));
  const stood = unansweredWarnings(said, papersAmong(change, lasting, []));
  return onePerFact(unansweredWarnings(said, papersAmong(change, after, change.patch.evidence)).filter((one) => !stood.includes(one)));
}

/** The change with these values set, whatever it says of them itself. */
export function withStatements({ file, patch }: Change, statements: readonly Statement[]): ReturnPatch {
  const of = (person: string | null): Statement[] => statements.filter(({ companion }) => companion === person);
  const valuesOf = (those: readonly Statement[]): object => Object.fromEntries(those.map(({ name, value }) => [name, value]));
  const names = of(null).map(({ name }) => name as FactName);
  const others = Object.entries(patch.facts).filter(([name]) => !names.includes(name as FactName));
  const facts: Facts = { ...Object.fromEntries(others), ...valuesOf(of(null).filter(({ value }) => value !== 'unknown')) };
  const own = { ...patch, facts, unknown: [...patch.unknown, ...names] };
  if (names.length === statements.length) return own;
  const persons: readonly PersonInput[] = patch.persons ?? file.persons.map(({ personRef, role }) => ({ personRef, role }));
  return { ...own, persons: persons.map((person) => ({ ...person, ...valuesOf(of(person.personRef ?? '')) })) };
}

/** The day on which anybody last entered or repeated each of these facts of the principal. */
export async function lastStatedOn(tx: Tx, returnId: string, names: readonly FactName[]): Promise<Partial<Record<FactName, string>>> {
  if (names.length === 0) return {};
  const said = [...(await enteredByAnybody(tx, returnId, names)), ...(await saidByOthers(tx, returnId, names))];
  const oldestFirst = said.filter(({ companion }) => companion === null).sort((a, b) => a.saidOn.localeCompare(b.saidOn));
  return Object.fromEntries(oldestFirst.map(({ name, saidOn }) => [name, saidOn]));
}
