import { createHash, randomBytes } from 'node:crypto';

const KEY_BYTES = 32;

/**
 * The keys of one case, kept as one. What goes before the rest of the file has a key of its own, to be destroyed by itself: what the
 * person disclosed (F-PR-04, F-PR-05) at closing, health reports half a year after arrival (docs/concepts/data-protection.md).
 */
export interface CaseKeys {
  readonly file: Buffer;
  readonly disclosures: Buffer;
  /** null: the case is older than this key. */
  readonly reports: Buffer | null;
}

const PARTS = 3;
export const newCaseKeys = (): Buffer => randomBytes(PARTS * KEY_BYTES);

const part = (bytes: Buffer, index: number): Buffer => bytes.subarray(index * KEY_BYTES, (index + 1) * KEY_BYTES);

export function readCaseKeys(bytes: Buffer): CaseKeys {
  return { file: part(bytes, 0), disclosures: part(bytes, 1), reports: bytes.length < PARTS * KEY_BYTES ? null : part(bytes, 2) };
}

/** Another key for one part: what the old one sealed is noise, and a case that goes on can take new contents. */
export function renewed(bytes: Buffer, renew: 'disclosures' | 'reports'): Buffer {
  const fresh = randomBytes(KEY_BYTES);
  return Buffer.concat(renew === 'disclosures' ? [part(bytes, 0), fresh, part(bytes, 2)] : [part(bytes, 0), part(bytes, 1), fresh]);
}

/** Of one person, or of the contents of a draft: what goes by itself while the case stays. */
export const newOwnKey = (): Buffer => randomBytes(KEY_BYTES);

/**
 * What an erasure leaves behind: should the key ever turn up again (an old backup), its digest shows that it is the one which was
 * said to be destroyed. Says nothing about the key. With a case go its persons, their keys in the order of their references.
 */
export function keyCommitment(id: string, ...keys: readonly Buffer[]): string {
  return createHash('sha256').update(`safeguard-erased-key:${id}:`).update(Buffer.concat(keys)).digest('hex');
}
