import { sign, verify } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { ED25519 } from './verifier-key.js';
import type { VerifierKey } from './verifier-key.js';

export interface NoteSignature {
  readonly name: string;
  readonly keyId: Buffer;
  readonly signature: Buffer;
  /** The line as it appears in the note, without the line break. */
  readonly line: string;
}

/** A signed text (C2SP signed-note). Do not trust it before a known key has verified it. */
export interface Note {
  /** Includes the final line break, but not the blank line. */
  readonly text: string;
  readonly signatures: readonly NoteSignature[];
}

const MAX_SIGNATURES = 100;
const LINE = /^— ([^\s+]+) ([A-Za-z0-9+/]+={0,2})$/u;

export function parseSignatureLine(line: string): NoteSignature | undefined {
  const [, name, encoded] = LINE.exec(line) ?? [];
  const bytes = Buffer.from(encoded ?? '', 'base64');
  if (name === undefined || bytes.length < 5 || bytes.toString('base64') !== encoded) return undefined;
  return { name, keyId: bytes.subarray(0, 4), signature: bytes.subarray(4), line };
}

export const signatureLine = (name: string, keyId: Buffer, signature: Buffer): string =>
  `— ${name} ${Buffer.concat([keyId, signature]).toString('base64')}`;

/** Returns undefined if the note is malformed. */
export function parseNote(note: string): Note | undefined {
  const end = note.lastIndexOf('\n\n');

  if (end < 0 || !note.endsWith('\n') || /[\u0000-\u0009\u000b-\u001f]/.test(note)) return undefined;
  const lines = note.slice(end + 2, -1).split('\n');
  const signatures = lines.map(parseSignatureLine);
  if (lines.length > MAX_SIGNATURES || !signatures.every((each) => each !== undefined)) return undefined;
  return { text: note.slice(0, end + 1), signatures };
}

export const writeNote = (text: string, lines: readonly string[]): string => `${text}\n${lines.map((line) => `${line}\n`).join('')}`;

export const isBy = (signature: NoteSignature, key: VerifierKey): boolean =>
  signature.name === key.name && signature.keyId.equals(key.keyId);

/** Returns the signature line of `key` for a text. */
export const signText = (text: string, key: VerifierKey, privateKey: KeyObject): string =>
  signatureLine(key.name, key.keyId, sign(null, Buffer.from(text), privateKey));

/**
 * Whether a known key signed the text. Signatures of unknown keys are ignored. A wrong signature of a known key invalidates the whole note.
 */
export function isSigned({ text, signatures }: Note, keys: readonly VerifierKey[]): boolean {
  const known = keys.filter(({ type }) => type === ED25519);
  const checked = signatures.flatMap((each) =>
    known.filter((key) => isBy(each, key)).map((key) => verify(null, Buffer.from(text), key.publicKey, each.signature)),
  );
  return checked.length > 0 && checked.every(Boolean);
}
