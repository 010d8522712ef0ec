import { differences, entryBytes } from '../log/entry-bytes.js';
import { leafHash } from '../merkle/hash.js';
import type { Finding, StoredLeaf } from './log-source.js';

export interface CheckedLeaf {
  /**
   * The hash on which most stored copies agree. The verifier builds the rest of the tree with this hash, so that one change is reported
   * only once.
   */
  readonly hash: Buffer | undefined;
  readonly findings: readonly Finding[];
}

const nameOf = (leaf: StoredLeaf): string => {
  const entry = leaf.entry ?? /^\{"entry":(\d+),/.exec(leaf.bytes.toString('utf8'))?.[1];
  return entry === undefined ? `leaf ${String(leaf.index)}` : `entry ${entry} (leaf ${String(leaf.index)})`;
};

/** Checks that the row, the bytes, the stored hash and the hash in the tile agree, and reports those that differ. */
export function checkLeaf(index: number, leaf: StoredLeaf | undefined, inTile: Buffer | undefined): CheckedLeaf {
  if (leaf === undefined) return { hash: inTile, findings: [{ place: `leaf ${String(index)}`, fault: 'is missing' }] };
  const now = leaf.row === undefined || leaf.row === null ? undefined : entryBytes(leaf.row);
  const held = [leaf.withheldHash ?? leafHash(leaf.bytes), leaf.hash, inTile, now && leafHash(now)];
  const agreed = majorityHash(held.filter((hash) => hash !== undefined));
  const [ofBytes, storedHash, , ofRow] = held;
  const faults: string[] = [];
  if (leaf.row === null) faults.push('was removed; the log holds ' + leaf.bytes.toString('utf8'));
  if (now !== undefined && ofRow !== undefined && ofBytes !== undefined && !ofRow.equals(ofBytes)) {
    faults.push(ofRow.equals(agreed) ? 'its bytes in the log were changed' : `was changed: ${differences(leaf.bytes, now).join('; ')}`);
  } else if (ofBytes !== undefined && !ofBytes.equals(agreed)) {
    faults.push('its bytes are not those that were hashed');
  }
  if (storedHash !== undefined && !storedHash.equals(agreed)) faults.push('the hash kept beside it was changed');
  if (inTile !== undefined && !inTile.equals(agreed)) faults.push('the tile holds another hash for it');
  return { hash: agreed, findings: faults.map((fault) => ({ place: nameOf(leaf), fault })) };
}

/** Returns the most frequent hash. On a tie the first wins, which is the hash of the bytes. */
function majorityHash(hashes: readonly Buffer[]): Buffer {
  const support = (hash: Buffer): number => hashes.filter((other) => other.equals(hash)).length;
  return hashes.reduce((best, hash) => (support(hash) > support(best) ? hash : best));
}
