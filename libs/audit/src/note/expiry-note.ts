import { isSigned, parseNote } from './note.js';
import type { VerifierKey } from './verifier-key.js';

/** The log's statement that all entries below index `below` have expired. `newest` is the date of the newest of them. */
export interface ExpiredEntries {
  readonly origin: string;
  readonly below: number;
  readonly newest: Date;
}

/** Returns the text of an expiry note. Its second line is not a number, so it cannot be mistaken for a checkpoint. */
export const expiryNoteText = ({ origin, below, newest }: ExpiredEntries): string =>
  `${origin}\nended\n${String(below)}\n${newest.toISOString()}\n`;

/** Parses an expiry note. Returns undefined unless a key of the log signed it. */
export function readExpiryNote(note: string, keys: readonly VerifierKey[]): ExpiredEntries | undefined {
  const signed = parseNote(note);
  const [, origin, below, newest] = /^([^\n]+)\nended\n(\d{1,15})\n([^\n]+)\n$/.exec(signed?.text ?? '') ?? [];
  if (signed === undefined || !isSigned(signed, keys) || origin === undefined || newest === undefined) return undefined;
  return { origin, below: Number(below), newest: new Date(newest) };
}
