import { client } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { fromBase64, isSignedBy, readCheckpoint, readEnded, readVerifierKey } from './note.js';
import type { SignedNote } from './note.js';
import type { LogName } from './logs.js';
import { readLog } from './read-log.js';
import type { ReadLog } from './read-log.js';
import { includes, isConsistent, readProof } from './tree.js';

/** The result of a check. `unsupported` means that this browser cannot verify signatures. */
export type Finding = 'holds' | 'fails' | 'unsupported';

/** By default, at most this many entries are read, which takes about a minute. */
const DEFAULT_ENTRY_LIMIT = 100_000;

async function unwrap<T>(call: Promise<{ readonly data?: T; readonly error?: unknown }>): Promise<T> {
  const { data, error } = await call;
  if (data === undefined) throw error;
  return data;
}

const newestOf = (log: LogName) => unwrap(client.GET(`/api/audit/${log}/checkpoints`, { params: { query: { limit: 1 } } }));

async function isSigned(note: SignedNote, keys: readonly string[]): Promise<Finding> {
  try {
    for (const text of keys) {
      const key = await readVerifierKey(text);
      if (key !== undefined && (await isSignedBy(note, key))) return 'holds';
    }
    return 'fails';
  } catch {
    return 'unsupported';
  }
}

export interface LogCheck extends ReadLog {
  readonly signature: Finding;
  /** Whether everything up to the saved checkpoint is still present and unchanged. Undefined if no checkpoint was given. */
  readonly growth: Finding | undefined;
  readonly olderSize: number;
  readonly size: number;
  /** True if a signed note from the log states that any missing early entries expired after ten years. */
  readonly isEndSigned: boolean;
  readonly keys: readonly string[];
  /** The newest checkpoint. A user who saves it can later prove that the log was changed. */
  readonly note: string;
}

export interface CheckOptions {
  /** A checkpoint that the user saved earlier. */
  readonly kept: string;
  /** The log's key, obtained through another channel. */
  readonly key: string;
  /** Reads all entries, however long the log is. */
  readonly everything: boolean;
}

/**
 * Reads a log's entries and verifies in the browser that they are the signed ones. With a saved checkpoint, also verifies that the log
 * extends it. `onProgress` receives the number of entries read and the total.
 */
export async function checkLog(
  log: LogName,
  { kept, key, everything }: CheckOptions,
  onProgress: (read: number, size: number) => void,
): Promise<LogCheck | undefined> {
  const { items, keys } = await newestOf(log);
  const newest = readCheckpoint(items[0]?.note ?? '');
  const older = kept.trim() === '' ? newest : readCheckpoint(`${kept.trim()}\n`);
  if (newest === undefined || older === undefined) return undefined;
  const trustedKeys = key.trim() === '' ? keys : [key];
  const signatures = [await isSigned(newest, trustedKeys), await isSigned(older, trustedKeys)];
  const path = { from: Math.max(older.size, 1), to: newest.size };
  const proof =
    older.size >= newest.size || older.size === 0
      ? []
      : (await unwrap(client.GET(`/api/audit/${log}/consistency`, { params: { query: path } }))).hashes;
  const hashes = proof.flatMap((line) => fromBase64(line) ?? []);
  const growth = (await isConsistent(older, newest, hashes)) ? 'holds' : 'fails';
  const read = await readLog(log, newest, everything ? Infinity : DEFAULT_ENTRY_LIMIT, (done) => onProgress(done, newest.size));
  return {
    ...read,
    signature: signatures.find((finding) => finding !== 'holds') ?? 'holds',
    growth: older === newest ? undefined : growth,
    olderSize: older.size,
    size: newest.size,
    isEndSigned: read.goneBelow === 0 || (await endedBelow(read.ends, trustedKeys)) >= read.goneBelow,
    keys,
    note: items[0]?.note ?? '',
  };
}

/** Returns the index below which entries have expired, according to the log's signed notes. */
async function endedBelow(lines: readonly string[], keys: readonly string[]): Promise<number> {
  let below = 0;
  for (const line of lines) {
    const { detail } = JSON.parse(line) as { readonly detail?: { readonly note?: string } };
    const ended = readEnded(detail?.note ?? '');
    if (ended !== undefined && (await isSigned(ended, keys)) === 'holds') below = Math.max(below, ended.below);
  }
  return below;
}

/** Checks whether a listed entry matches its line in the log. */
function matchesLog(entry: components['schemas']['AuditEntryView'], logged: string): boolean {
  const parsed = JSON.parse(logged) as Partial<typeof entry>;
  const names = [
    'entry',
    'action',
    'actor',
    'organisation',
    'roles',
    'subject',
    ...(parsed.detail === undefined ? [] : ['detail']),
  ] as const;
  const isSameTime = Math.abs(Date.parse(entry.recordedAt) - Date.parse(parsed.recordedAt ?? '')) <= 1; // The log stores microseconds.
  return isSameTime && names.every((name) => JSON.stringify(entry[name as 'actor']) === JSON.stringify(parsed[name as 'actor']));
}

/** Verifies that the log contains exactly the listed entry, under a signed checkpoint. */
export async function checkEntry(log: LogName, listed: components['schemas']['AuditEntryView'], logged: string): Promise<Finding> {
  const { entry } = listed;
  if (!matchesLog(listed, logged)) return 'fails';
  const text = await unwrap(
    client.GET(`/api/audit/${log}/proofs/{entry}`, { params: { path: { entry: String(entry) } }, parseAs: 'text' }),
  );
  const proof = readProof(text);
  const checkpoint = readCheckpoint(proof?.note ?? '');
  if (proof === undefined || checkpoint === undefined) return 'fails';
  if (!(await includes(checkpoint, proof.index, new TextEncoder().encode(logged), proof.path))) return 'fails';
  return isSigned(checkpoint, (await newestOf(log)).keys);
}
