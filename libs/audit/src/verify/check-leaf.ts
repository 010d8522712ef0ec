import { differences, entryBytes } from '../log/entry-bytes.js';
import { leafHash } from '../merkle/hash.js';
import type { Finding, HeldLeaf } from './log-source.js';

export interface CheckedLeaf {
  /** The hash most of what is held agrees on; the tree goes on with it, so that one change is not reported everywhere. */
  readonly hash: Buffer | undefined;
  readonly findings: readonly Finding[];
}

const nameOf = (leaf: HeldLeaf): string => {
  const entry = leaf.entry ?? /^\{"entry":(\d+),/.exec(leaf.bytes.toString('utf8'))?.[1];
  return entry === undefined ? `leaf ${String(leaf.index)}` : `entry ${entry} (leaf ${String(leaf.index)})`;
};

/** The row, the bytes, the hash beside them and the hash in the tile must be the same; says which is not. */
export function checkLeaf(index: number, leaf: HeldLeaf | undefined, inTile: Buffer | undefined): CheckedLeaf {
  if (leaf === undefined) return { hash: inTile, findings: [{ place: `leaf ${String(index)}`, fault: 'is missing' }] };
  const now = leaf.row === undefined || leaf.row === null ? undefined : entryBytes(leaf.row);
  const held = [leafHash(leaf.bytes), leaf.hash, inTile, now && leafHash(now)];
  const agreed = mostHeld(held.filter((hash) => hash !== undefined));
  const [ofBytes, beside, , ofRow] = held;
  const faults: string[] = [];
  if (leaf.row === null) faults.push('was removed; the log holds ' + leaf.bytes.toString('utf8'));
  if (now !== undefined && ofRow !== undefined && ofBytes !== undefined && !ofRow.equals(ofBytes)) {
    faults.push(ofRow.equals(agreed) ? 'its bytes in the log were changed' : `was changed: ${differences(leaf.bytes, now).join('; ')}`);
  } else if (ofBytes !== undefined && !ofBytes.equals(agreed)) {
    faults.push('its bytes are not those that were hashed');
  }
  if (beside !== undefined && !beside.equals(agreed)) faults.push('the hash kept beside it was changed');
  if (inTile !== undefined && !inTile.equals(agreed)) faults.push('the tile holds another hash for it');
  return { hash: agreed, findings: faults.map((fault) => ({ place: nameOf(leaf), fault })) };
}

/** The first of those that most agree on: on a tie, what the bytes say. */
function mostHeld(hashes: readonly Buffer[]): Buffer {
  const support = (hash: Buffer): number => hashes.filter((other) => other.equals(hash)).length;
  return hashes.reduce((best, hash) => (support(hash) > support(best) ? hash : best));
}
