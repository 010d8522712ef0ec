import { isDeepStrictEqual } from 'node:util';
import type { CodedPerson, EvidenceRecord, FactName, Facts } from '@safeguard/contracts';
import { CONSENT_CODES, consentFacts } from '../../person/consent-facts.js';
import { FACTS_PER_PERSON, statedFacts } from '../../person/facts/derived-facts.js';
import { isRiskIndicator, evidenceKindFor } from '../../person/facts/risk-indicators.js';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';

interface Coded {
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
}

/** A revision with the action that made it. */
export interface RecordedRevision extends Coded {
  readonly revision: number;
  readonly recordedAt: Date;
  readonly recordedBy: string;
  readonly kind: string;
  /** The evidence records filed with this revision. */
  readonly evidence: readonly Pick<EvidenceRecord, 'kind' | 'outcome'>[];
  readonly lastTravelDay: string | null;
  readonly payload: Readonly<Partial<Record<'outdated' | 'revived' | 'repeated' | 'happenedAgain' | 'corrected', readonly string[]>>> & {
    readonly enteredIn?: readonly number[];
    readonly identity?: string;
  };
}

/** The latest entry of a fact, which can be marked as entered in error. */
export interface FactEntry {
  readonly name: FactName;
  readonly value: unknown;
  /** The value that a correction restores; undefined where the fact was blank. */
  readonly previous: unknown;
  readonly made: RecordedRevision;
  readonly before: RecordedRevision;
}

/** The consent facts. Consents are the person's own decisions, so separate rules govern their correction. */
const CONSENT_FACTS = CONSENT_CODES.flatMap((code) => Object.keys(consentFacts(code, true)));
const CONCLUSIONS = PROCESS_RULES.newRisks.conclusions.map(({ fact }) => fact);

/** Names of the stated facts that differ. */
export function changedFacts(before: Coded, after: Coded): FactName[] {
  const old = statedFacts(before.facts, before.persons);
  const now = statedFacts(after.facts, after.persons);
  const names = Object.keys({ ...old, ...now }) as FactName[];
  return names.filter((name) => old[name] !== now[name] && !isDeepStrictEqual(old[name], now[name]));
}

export const statedValue = ({ facts, persons }: Coded, name: FactName): unknown => statedFacts(facts, persons)[name];

const isDanger = (name: FactName, value: unknown): boolean =>
  typeof value === 'string' && isRiskIndicator({ name, value, companion: null });
export const statesDanger = ({ name, value }: FactEntry): boolean => isDanger(name, value);

/** Returns the index of the revision that last changed or confirmed a fact, or -1 if none in `history` did. */
function lastTouched(history: readonly RecordedRevision[], name: FactName): number {
  return history.findIndex((made, index) => {
    const before = history[index + 1];
    const { repeated = [], happenedAgain = [] } = made.payload;
    const isChanged = before !== undefined && !isDeepStrictEqual(statedValue(before, name), statedValue(made, name));
    return isChanged || [...repeated, ...happenedAgain].includes(name);
  });
}

/**
 * Returns the latest entry of a fact, unless it cannot be corrected. That excludes consents, adverse findings, corrections, values set by
 * the system and risks reported again. A previous risk value cannot be restored silently once evidence was recorded without it.
 * @param history newest first
 */
export function correctableEntry(history: readonly RecordedRevision[], name: FactName): FactEntry | undefined {
  const index = lastTouched(history, name);
  const made = history[index];
  const before = history[index + 1];
  if (made === undefined || before === undefined || made.kind !== 'revise') return undefined;
  if (made.evidence.some(({ outcome }) => outcome === 'adverse')) return undefined;
  const { outdated = [], revived = [], repeated = [], happenedAgain = [], corrected = [] } = made.payload;
  if ([...CONSENT_FACTS, ...outdated, ...revived, ...repeated, ...happenedAgain].includes(name) || corrected.length > 0) return undefined;
  const previous = statedValue(before, name);
  const hasEvidenceSince = history.slice(0, index + 1).some(({ evidence }) => evidence.length > 0);
  return isDanger(name, previous) && hasEvidenceSince ? undefined : { name, value: statedValue(made, name), previous, made, before };
}

/** Every entry that can still be corrected, newest first. */
export function correctableEntries(history: readonly RecordedRevision[]): FactEntry[] {
  const names = history.flatMap((made, index) => changedFacts(history[index + 1] ?? made, made));
  return [...new Set(names)].flatMap((name) => correctableEntry(history, name) ?? []);
}

/** Every entry that was marked as an error, newest first. */
export function correctedEntries(history: readonly RecordedRevision[]): (FactEntry & { readonly correctedAt: Date })[] {
  return history.flatMap(({ payload: { corrected = [], enteredIn = [] }, recordedAt }) =>
    (corrected as readonly FactName[]).flatMap((name, at) => {
      const index = history.findIndex(({ revision }) => revision === enteredIn[at]);
      const made = history[index];
      const before = history[index + 1];
      if (made === undefined || before === undefined) return [];
      return [{ name, value: statedValue(made, name), previous: statedValue(before, name), made, before, correctedAt: recordedAt }];
    }),
  );
}

/**
 * Whether evidence on the fact was filed since the entry. A value restored with such evidence is a new finding, not a corrected mistake.
 */
export function isAssessedSince(
  { name, made }: FactEntry,
  history: readonly RecordedRevision[],
  added: RecordedRevision['evidence'],
): boolean {
  const since = history.filter(({ revision }) => revision > made.revision).flatMap(({ evidence }) => evidence);
  return [...since, ...added].some(({ kind }) => kind === evidenceKindFor(name));
}

/** Whether this account may still undo the entry without a reason or a senior officer. */
export const isOwnRecentEntry = ({ made }: FactEntry, userId: string, now: Date): boolean =>
  made.recordedBy === userId && now.getTime() - made.recordedAt.getTime() <= PROCESS_RULES.corrections.minutes * 60_000;

/**
 * Returns the facts that an entry outdated and that have not been entered again. If other changes of the same revision remain, only
 * conclusions are restored. The next revision outdates those again if another risk requires it.
 */
function outdatedBy({ made, before }: FactEntry, corrected: readonly FactName[], history: readonly RecordedRevision[]): FactName[] {
  const outdated = (made.payload.outdated ?? []) as readonly FactName[];
  const isWhollyUndone =
    made.lastTravelDay === before.lastTravelDay &&
    made.persons.length === before.persons.length &&
    made.payload.identity === undefined &&
    changedFacts(before, made).every((name) => outdated.includes(name) || corrected.includes(name));
  return outdated.filter((name) => (isWhollyUndone || CONCLUSIONS.includes(name)) && history[lastTouched(history, name)] === made);
}

/** The facts with these values set; undefined makes a fact blank. */
export function withValues(facts: Facts, values: readonly (readonly [FactName, unknown])[]): Facts {
  const merged = new Map<string, unknown>([...Object.entries(facts), ...values]);
  return Object.fromEntries([...merged].filter(([, value]) => value !== undefined));
}

/** The facts and persons of the case as they would be without these entries. */
export function withoutEntries(file: Coded, entries: readonly FactEntry[], history: readonly RecordedRevision[]): Coded {
  const corrected = entries.map(({ name }) => name);
  const restored = entries.flatMap((entry) =>
    [entry.name, ...outdatedBy(entry, corrected, history)].map((name) => ({ name, before: entry.before })),
  );
  const facts = withValues(
    file.facts,
    restored.map(({ name, before }) => [name, before.facts[name]]),
  );
  const personal = restored
    .filter(({ name }) => FACTS_PER_PERSON.some((each) => each === name))
    .map(({ name, before }) => [name, statedValue(before, name) ?? 'unknown'] as const);
  return {
    facts,
    persons: file.persons.map((person) => (person.role === 'principal' ? Object.assign({}, person, Object.fromEntries(personal)) : person)),
  };
}
