import { sign, verify } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { isBy, signatureLine } from './note.js';
import type { NoteSignature } from './note.js';
import { COSIGNATURE_V1 } from './verifier-key.js';
import type { VerifierKey } from './verifier-key.js';

const TIME_BYTES = 8;
const SIGNATURE_BYTES = 64;

const messageOf = (text: string, seconds: bigint): Buffer => Buffer.from(`cosignature/v1\ntime ${String(seconds)}\n${text}`);

/**
 * Creates a witness's cosignature line (C2SP tlog-cosignature, Ed25519). It states that this was the largest tree that the witness had seen
 * at that time.
 */
export function cosign(text: string, key: VerifierKey, privateKey: KeyObject, at: Date): string {
  const seconds = BigInt(Math.floor(at.getTime() / 1_000));
  const time = Buffer.alloc(TIME_BYTES);
  time.writeBigUInt64BE(seconds);
  return signatureLine(key.name, key.keyId, Buffer.concat([time, sign(null, messageOf(text, seconds), privateKey)]));
}

/** Returns the witness that signed and the time that it states, or undefined if none of `witnesses` signed. */
export function cosignerOf(
  text: string,
  line: NoteSignature,
  witnesses: readonly VerifierKey[],
): { readonly key: VerifierKey; readonly at: Date } | undefined {
  const key = witnesses.find((each) => each.type === COSIGNATURE_V1 && isBy(line, each));
  if (key === undefined || line.signature.length !== TIME_BYTES + SIGNATURE_BYTES) return undefined;
  const seconds = line.signature.readBigUInt64BE(0);
  if (seconds > 8_640_000_000_000n) return undefined;
  const isGenuine = verify(null, messageOf(text, seconds), key.publicKey, line.signature.subarray(TIME_BYTES));
  return isGenuine ? { key, at: new Date(Number(seconds) * 1_000) } : undefined;
}
