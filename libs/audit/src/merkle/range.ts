/** The leaves from `from` (inclusive) to `to` (exclusive). */
export interface LeafRange {
  readonly from: number;
  readonly to: number;
}

/** A complete subtree: the `index`-th of height `height`. */
export interface Subtree {
  readonly height: number;
  readonly index: number;
}

/** Returns the largest power of two below `count` (RFC 6962, 2.1). Avoids bit operations, which are limited to 31 bits. */
export function splitOf(count: number): number {
  let power = 1;
  while (power * 2 < count) power *= 2;
  return power;
}

/** Splits a range into complete subtrees, left to right. The range must start at a subtree boundary of RFC 6962. */
export function subtreesOf({ from, to }: LeafRange): Subtree[] {
  const subtrees: Subtree[] = [];
  for (let at = from; at < to;) {
    let height = 0;
    while (at % 2 ** (height + 1) === 0 && at + 2 ** (height + 1) <= to) height += 1;
    subtrees.push({ height, index: at / 2 ** height });
    at += 2 ** height;
  }
  return subtrees;
}
