import { isDeepStrictEqual } from 'node:util';
import type { FactName } from '@safeguard/contracts';
import { mayDoPart } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, Problem } from '@safeguard/platform';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { historyWithout } from './current-case.queries.js';
import { correctableEntry, isAssessedSince, isOwnRecentEntry, statedValue, withoutEntries, withValues } from './mistaken-entries.js';
import type { FactEntry, RecordedRevision } from './mistaken-entries.js';
import type { CaseFile } from './next-revision.js';
import type { ReturnPatch } from './read-patch.js';
import { revisionHistory } from './revision-history.queries.js';
import type { Change } from './risk-indicator.service.js';

/** The entries that a request marks as entered in error, and the result of undoing them. */
export interface Correction {
  readonly entries: readonly FactEntry[];
  /** The request, with the previous value of each corrected fact. */
  readonly patch: ReturnPatch;
  /** The case as it would be without those entries. */
  readonly file: CaseFile;
}

const NOT_CORRECTABLE =
  'has no entry that can be marked as an error: it was set at registration, by a consent, by evidence or by the system, or was confirmed since. Change the fact instead';

/**
 * Returns the entries named in `enteredInError`. Throws `senior-required` (403) or `invalid-fields` (422) if the caller may not correct
 * them.
 */
function markedEntries(history: readonly RecordedRevision[], patch: ReturnPatch, caller: Caller, now: Date): FactEntry[] {
  const entries = (patch.enteredInError ?? []).map((name, index) => {
    const entry = correctableEntry(history, name);
    if (entry !== undefined) return entry;
    throw invalidField(`#/enteredInError/${String(index)}`, 'not-correctable', NOT_CORRECTABLE);
  });
  if (entries.every((entry) => isOwnRecentEntry(entry, caller.userId, now))) return entries;
  const which = `an entry that another user made, or that is more than ${String(PROCESS_RULES.corrections.minutes)} minutes old`;
  if (!mayDoPart('correct-entry', caller.roles)) throw new Problem('senior-required', 403, `Ask a senior officer to correct ${which}.`);
  if (patch.act.reasons === undefined) throw invalidField('#/act/reasons', 'reason-required', `is required to correct ${which}`);
  return entries;
}

/**
 * Finds the entries that a request corrects. These are named in `enteredInError`, or are the caller's own recent entries whose previous
 * value the request restores. A correction only restores what the entry outdated. Every rule on who may change the fact still applies.
 */
export async function correctionIn(tx: Tx, { returnId, file, patch }: Change, caller: Caller, now: Date): Promise<Correction> {
  const none = { entries: [], patch, file };
  const marked = patch.enteredInError ?? [];
  const changed = [...(Object.keys(patch.facts) as FactName[]), ...patch.unknown].filter((name) => {
    const value = statedValue(file, name);
    const hadValue = value !== undefined || file.onceKnown.includes(name);
    return hadValue && !isDeepStrictEqual(value, patch.facts[name]) && ![...marked, ...patch.happenedAgain].includes(name);
  });
  if (marked.length + changed.length === 0) return none;
  const since = marked.length > 0 ? null : new Date(now.getTime() - PROCESS_RULES.corrections.minutes * 60_000);
  const history = await revisionHistory(tx, returnId, since);
  const undone = changed
    .flatMap((name) => correctableEntry(history, name) ?? [])
    .filter((entry) => isOwnRecentEntry(entry, caller.userId, now) && isDeepStrictEqual(entry.previous, patch.facts[entry.name]))
    .filter((entry) => !isAssessedSince(entry, history, patch.evidence));
  const entries = [...markedEntries(history, patch, caller, now), ...undone];
  if (entries.length === 0) return none;

  const facts = withValues(
    patch.facts,
    entries.map(({ name, previous }) => [name, previous]),
  );
  const unknown = [...new Set([...patch.unknown, ...marked])].filter((name) => !(name in facts));
  const restored = withoutEntries(file, entries, history);
  const mistakes = entries.map(({ name, made }) => ({ name, revision: made.revision }));
  return {
    entries,
    patch: { ...patch, facts, unknown },
    file: { ...file, ...restored, ...(await historyWithout(tx, returnId, restored.facts, mistakes)) },
  };
}

/** Every revision of a case, newest first. */
export const historyOf = (tx: Tx, returnId: string): Promise<RecordedRevision[]> => revisionHistory(tx, returnId);
