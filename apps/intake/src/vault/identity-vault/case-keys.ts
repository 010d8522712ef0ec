import { createHash, randomBytes } from 'node:crypto';

const KEY_BYTES = 32;

/**
 * The keys of one case, stored together. Data that is erased earlier than the rest has its own key (docs/concepts/data-protection.md). The
 * person's disclosures (F-PR-04, F-PR-05) are erased at closing, and health reports half a year after arrival.
 */
export interface CaseKeys {
  readonly file: Buffer;
  readonly disclosures: Buffer;
  /** Null if the case is older than this kind of key. */
  readonly reports: Buffer | null;
}

const PARTS = 3;
export const newCaseKeys = (): Buffer => randomBytes(PARTS * KEY_BYTES);

const part = (bytes: Buffer, index: number): Buffer => bytes.subarray(index * KEY_BYTES, (index + 1) * KEY_BYTES);

export function readCaseKeys(bytes: Buffer): CaseKeys {
  return { file: part(bytes, 0), disclosures: part(bytes, 1), reports: bytes.length < PARTS * KEY_BYTES ? null : part(bytes, 2) };
}

/** Replaces one of the keys. What the old key encrypted becomes unreadable, and a case that continues can store new contents. */
export function withRenewedKey(bytes: Buffer, renew: 'disclosures' | 'reports'): Buffer {
  const fresh = randomBytes(KEY_BYTES);
  return Buffer.concat(renew === 'disclosures' ? [part(bytes, 0), fresh, part(bytes, 2)] : [part(bytes, 0), part(bytes, 1), fresh]);
}

/** Creates the key of a person or of a draft's contents, which can be erased while the case remains. */
export const newOwnKey = (): Buffer => randomBytes(KEY_BYTES);

/**
 * Returns the digest that an erasure leaves as proof, which reveals nothing about the key. If the key reappears from an old backup, the
 * digest identifies it. A case's digest includes its persons' keys, in the order of their references.
 */
export function keyCommitment(id: string, ...keys: readonly Buffer[]): string {
  return createHash('sha256').update(`safeguard-erased-key:${id}:`).update(Buffer.concat(keys)).digest('hex');
}
