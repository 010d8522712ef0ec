import { hash } from 'node:crypto';

export const HASH_BYTES = 32;

const LEAF = Buffer.of(0);
const sha256 = (bytes: Uint8Array): Buffer => hash('sha256', bytes, 'buffer');

/** RFC 6962, 2.1: the first byte keeps a leaf from being mistaken for a node. */
export const leafHash = (entry: Uint8Array): Buffer => sha256(Buffer.concat([LEAF, entry]));

/** One buffer is reused, because a proof over ten million entries needs about a thousand node hashes. */
const node = Buffer.alloc(1 + 2 * HASH_BYTES, 1);

export function nodeHash(left: Uint8Array, right: Uint8Array): Buffer {
  node.set(left, 1);
  node.set(right, 1 + HASH_BYTES);
  return sha256(node);
}

/** The root of the empty tree. */
export const EMPTY_ROOT: Buffer = sha256(Buffer.alloc(0));

/**
 * Returns the root over a row of hashes of adjacent, equally high subtrees. The last may lack a sibling (RFC 6962, 2.1). Overwrites `row`,
 * because a proof hashes hundreds of rows in place.
 */
export function rootOfRow(row: Buffer): Buffer {
  let count = row.length / HASH_BYTES;
  if (count === 0) return EMPTY_ROOT;
  while (count > 1) {
    const pairs = Math.floor(count / 2);
    for (let pair = 0; pair < pairs; pair += 1) {
      row.copy(node, 1, 2 * pair * HASH_BYTES, 2 * (pair + 1) * HASH_BYTES);
      row.write(hash('sha256', node, 'binary'), pair * HASH_BYTES, 'latin1');
    }
    // An unpaired hash moves up unchanged. With the split at the largest power of two, it becomes a right subtree higher up.
    if (count % 2 === 1) row.copyWithin(pairs * HASH_BYTES, (count - 1) * HASH_BYTES, count * HASH_BYTES);
    count -= pairs;
  }
  return row.subarray(0, HASH_BYTES);
}

/** Returns every hash above a full row, level by level, with the root last. Proofs read these instead of hashing the row again. */
export function hashesAbove(row: Buffer): Buffer {
  const tree = Buffer.concat([row, Buffer.alloc(row.length - HASH_BYTES)]);
  for (let pair = 0, above = row.length; above < tree.length; pair += 2 * HASH_BYTES, above += HASH_BYTES) {
    tree.copy(node, 1, pair, pair + 2 * HASH_BYTES);
    tree.write(hash('sha256', node, 'binary'), above, 'latin1');
  }
  return tree.subarray(row.length);
}
