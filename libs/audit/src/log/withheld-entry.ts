import { leafHash } from '../merkle/hash.js';

/** The entries that the policy `audit_entry_confidential` reserves for the complaints body. */
const CONFIDENTIAL = /^\{"entry":\d+,"recordedAt":"[^"]*","action":"(?:complaint\.|alert\.acknowledge".*"code": "AL-(?:59|60)")/;
const WITHHELD = /^\{"withheld":"([0-9a-f]{64})"\}$/;

export const isConfidential = (entry: Buffer): boolean => CONFIDENTIAL.test(entry.toString('utf8'));

/** Replaces an entry in a bundle by its leaf hash, so that a reader who may not see it can still verify the tree. */
export const withheld = (entry: Buffer): Buffer => Buffer.from(`{"withheld":"${leafHash(entry).toString('hex')}"}`);

/** Returns the leaf hash of a withheld entry, or undefined for any other entry. */
export function withheldHash(entry: Buffer): Buffer | undefined {
  const hex = WITHHELD.exec(entry.toString('latin1', 0, 80))?.[1];
  return hex === undefined ? undefined : Buffer.from(hex, 'hex');
}
