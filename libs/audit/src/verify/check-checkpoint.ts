import { parseCheckpoint } from '../note/checkpoint.js';
import type { Checkpoint } from '../note/checkpoint.js';
import { cosignerOf } from '../note/cosignature.js';
import { isBy, isSigned, parseNote, parseSignatureLine } from '../note/note.js';
import type { VerifierKey } from '../note/verifier-key.js';
import type { StoredCheckpoint } from './log-source.js';

/** The keys whose signatures are trusted. */
export interface TrustedKeys {
  readonly log: readonly VerifierKey[];
  readonly witnesses: readonly VerifierKey[];
}

export interface CheckedCheckpoint {
  /** The signed checkpoint, or undefined if no trusted key signed it. */
  readonly signed: Checkpoint | undefined;
  readonly faults: readonly string[];
  /** The trusted witnesses whose cosignature is valid. */
  readonly cosigners: readonly VerifierKey[];
}

/** Returns the checkpoint of a note that is well formed and signed by the log. */
export function readSigned(note: string, keys: readonly VerifierKey[]): Checkpoint | undefined {
  const parsed = parseNote(note);
  const checkpoint = parsed && parseCheckpoint(parsed.text);
  // Uses only this log's keys. When several logs are watched together, one log's key is not valid for another.
  const originKeys = keys.filter(({ name }) => name === checkpoint?.origin);
  return parsed !== undefined && isSigned(parsed, originKeys) ? checkpoint : undefined;
}

/** Checks a checkpoint against the values stored with its note. */
export function checkCheckpoint(held: StoredCheckpoint, expectedNumber: number, keys: TrustedKeys): CheckedCheckpoint {
  const signed = readSigned(held.note, keys.log);
  const faults: string[] = [];
  if (signed === undefined) faults.push('is not signed by the log');
  else {
    if (signed.size !== held.size) faults.push(`is kept as one of size ${String(held.size)}, its note says ${String(signed.size)}`);
    if (held.root !== undefined && !held.root.equals(signed.root)) faults.push('another root is kept beside it than was signed');
  }
  if (held.number !== undefined && held.number !== expectedNumber) {
    faults.push(`is number ${String(held.number)} where ${String(expectedNumber)} should be: one was removed, added or renumbered`);
  }
  const { cosigners, forged } = checkCosignatures(held, keys);
  return { signed, cosigners, faults: [...faults, ...forged.map((witness) => `the cosignature of ${witness} is not its own`)] };
}

/**
 * Checks a checkpoint's cosignatures. A database stores them separately from the note, while a served or exported log appends them to the
 * note.
 */
function checkCosignatures(held: StoredCheckpoint, { log, witnesses }: TrustedKeys): { cosigners: VerifierKey[]; forged: string[] } {
  const { text = '', signatures = [] } = parseNote(held.note) ?? {};
  const lines = [
    ...held.cosignatures.map(({ witness, line }) => ({ witness, parsed: parseSignatureLine(line) })),
    ...signatures.filter((parsed) => !log.some((key) => isBy(parsed, key))).map((parsed) => ({ witness: parsed.name, parsed })),
  ];
  const cosigners = new Set<VerifierKey>();
  const forged: string[] = [];
  for (const { witness, parsed } of lines) {
    const cosigner = parsed && cosignerOf(text, parsed, witnesses);
    const isKnown = witnesses.some(({ name }) => name === witness);
    if (parsed?.name !== witness || (isKnown && cosigner === undefined)) forged.push(witness);
    else if (cosigner !== undefined) cosigners.add(cosigner.key);
  }
  return { cosigners: [...cosigners], forged };
}
