import { checkpointText, parseCheckpoint } from '../note/checkpoint.js';
import type { Checkpoint } from '../note/checkpoint.js';
import { cosignerOf } from '../note/cosignature.js';
import { isSigned, parseNote, parseSignatureLine } from '../note/note.js';
import type { VerifierKey } from '../note/verifier-key.js';
import type { HeldCheckpoint } from './log-source.js';

/** Whose signatures are believed. */
export interface TrustedKeys {
  readonly log: readonly VerifierKey[];
  readonly witnesses: readonly VerifierKey[];
}

export interface CheckedCheckpoint {
  /** What was signed; undefined when nobody believable signed it. */
  readonly signed: Checkpoint | undefined;
  readonly faults: readonly string[];
}

/** A note by itself: well formed, signed by the log. */
export function readSigned(note: string, keys: readonly VerifierKey[]): Checkpoint | undefined {
  const parsed = parseNote(note);
  const checkpoint = parsed && parseCheckpoint(parsed.text);
  // Of several logs that are watched together none signs for another.
  const itsKeys = keys.filter(({ name }) => name === checkpoint?.origin);
  return parsed !== undefined && isSigned(parsed, itsKeys) ? checkpoint : undefined;
}

/** A checkpoint with what is kept beside its note. */
export function checkCheckpoint(held: HeldCheckpoint, expectedNumber: number, keys: TrustedKeys): CheckedCheckpoint {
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
  const text = parseNote(held.note)?.text ?? (signed === undefined ? '' : checkpointText(signed));
  for (const { witness, line } of held.cosignatures) {
    const parsed = parseSignatureLine(line);
    const isKnown = keys.witnesses.some(({ name }) => name === witness);
    if (parsed?.name !== witness || (isKnown && cosignerOf(text, parsed, keys.witnesses) === undefined)) {
      faults.push(`the cosignature of ${witness} is not its own`);
    }
  }
  return { signed, faults };
}
