import { client } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { fromBase64, isSignedBy, readCheckpoint, readEnded, readVerifierKey } from './note.js';
import type { SignedNote } from './note.js';
import type { LogName } from './logs.js';
import { readLog } from './read-log.js';
import type { ReadLog } from './read-log.js';
import { includes, isBeginningOf, readProof } from './tree.js';

/** What was found; `unsupported`: this browser cannot check signatures. */
export type Finding = 'holds' | 'fails' | 'unsupported';

/** So many entries are read without being asked for more: a minute or so. */
const MOST = 100_000;

async function answered<T>(call: Promise<{ readonly data?: T; readonly error?: unknown }>): Promise<T> {
  const { data, error } = await call;
  if (data === undefined) throw error;
  return data;
}

const newestOf = (log: LogName) => answered(client.GET(`/api/audit/${log}/checkpoints`, { params: { query: { limit: 1 } } }));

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
  /** That everything up to the checkpoint somebody kept is still there, unchanged; undefined where none was given. */
  readonly growth: Finding | undefined;
  readonly olderSize: number;
  readonly size: number;
  /** What is missing at the beginning ended after its ten years: the log says so, signed. */
  readonly isEndSigned: boolean;
  readonly keys: readonly string[];
  /** The newest checkpoint, to keep: whoever holds it can show later that something was changed. */
  readonly note: string;
}

export interface Asked {
  /** A checkpoint somebody took away earlier. */
  readonly kept: string;
  /** The log's key as somebody was given it another way. */
  readonly key: string;
  /** However long the log is. */
  readonly everything: boolean;
}

/**
 * Reads the entries of a log and works out here whether they are those that were signed; with a checkpoint somebody kept also whether the
 * log grew out of it. `onProgress` is told how many of how many are read.
 */
export async function checkLog(
  log: LogName,
  { kept, key, everything }: Asked,
  onProgress: (read: number, size: number) => void,
): Promise<LogCheck | undefined> {
  const { items, keys } = await newestOf(log);
  const newest = readCheckpoint(items[0]?.note ?? '');
  const older = kept.trim() === '' ? newest : readCheckpoint(`${kept.trim()}\n`);
  if (newest === undefined || older === undefined) return undefined;
  const believed = key.trim() === '' ? keys : [key];
  const signatures = [await isSigned(newest, believed), await isSigned(older, believed)];
  const path = { from: Math.max(older.size, 1), to: newest.size };
  const proof =
    older.size >= newest.size || older.size === 0
      ? []
      : (await answered(client.GET(`/api/audit/${log}/consistency`, { params: { query: path } }))).hashes;
  const hashes = proof.flatMap((line) => fromBase64(line) ?? []);
  const growth = (await isBeginningOf(older, newest, hashes)) ? 'holds' : 'fails';
  const read = await readLog(log, newest, everything ? Infinity : MOST, (done) => onProgress(done, newest.size));
  return {
    ...read,
    signature: signatures.find((finding) => finding !== 'holds') ?? 'holds',
    growth: older === newest ? undefined : growth,
    olderSize: older.size,
    size: newest.size,
    isEndSigned: read.goneBelow === 0 || (await endedBelow(read.ends, believed)) >= read.goneBelow,
    keys,
    note: items[0]?.note ?? '',
  };
}

/** Up to where entries ended, by what the log signed. */
async function endedBelow(lines: readonly string[], keys: readonly string[]): Promise<number> {
  let below = 0;
  for (const line of lines) {
    const { detail } = JSON.parse(line) as { readonly detail?: { readonly note?: string } };
    const ended = readEnded(detail?.note ?? '');
    if (ended !== undefined && (await isSigned(ended, keys)) === 'holds') below = Math.max(below, ended.below);
  }
  return below;
}

/** Whether an entry as it is listed says what the log holds of it. */
function isAsLogged(entry: components['schemas']['AuditEntryView'], logged: string): boolean {
  const held = JSON.parse(logged) as Partial<typeof entry>;
  const names = ['entry', 'action', 'actor', 'organisation', 'roles', 'subject', ...(held.detail === undefined ? [] : ['detail'])] as const;
  const isThen = Math.abs(Date.parse(entry.recordedAt) - Date.parse(held.recordedAt ?? '')) <= 1; // the log counts microseconds
  return isThen && names.every((name) => JSON.stringify(entry[name as 'actor']) === JSON.stringify(held[name as 'actor']));
}

/** Whether the log holds exactly what is listed, under a checkpoint it signed. */
export async function checkEntry(log: LogName, listed: components['schemas']['AuditEntryView'], logged: string): Promise<Finding> {
  const { entry } = listed;
  if (!isAsLogged(listed, logged)) return 'fails';
  const text = await answered(
    client.GET(`/api/audit/${log}/proofs/{entry}`, { params: { path: { entry: String(entry) } }, parseAs: 'text' }),
  );
  const proof = readProof(text);
  const checkpoint = readCheckpoint(proof?.note ?? '');
  if (proof === undefined || checkpoint === undefined) return 'fails';
  if (!(await includes(checkpoint, proof.index, new TextEncoder().encode(logged), proof.path))) return 'fails';
  return isSigned(checkpoint, (await newestOf(log)).keys);
}
