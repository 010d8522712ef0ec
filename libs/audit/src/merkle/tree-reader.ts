import { EMPTY_ROOT, nodeHash, rootOfRow } from './hash.js';
import { consistencyRanges, inclusionRanges } from './proof.js';
import { subtreesOf } from './range.js';
import type { LeafRange, Subtree } from './range.js';
import { TILE_WIDTH, tileAt } from './tile.js';
import type { Tile } from './tile.js';

/** The hashes in one tile that make up a complete subtree. Their count is a power of two below 256. */
export interface TilePart {
  readonly tile: Tile;
  readonly from: number;
  readonly count: number;
}

/** Reads the hashes of each part, in order. It may return just a part's root hash if that is already known. */
export type ReadParts = (parts: readonly TilePart[]) => Promise<Buffer[]>;

const LEVEL_HEIGHT = 8;

function partOf({ height, index }: Subtree, size: number): TilePart {
  const level = Math.floor(height / LEVEL_HEIGHT);
  const count = 2 ** (height % LEVEL_HEIGHT);
  const tile = tileAt(level, index * count, size);
  return { tile, from: (index * count) % TILE_WIDTH, count };
}

/** Combines subtree roots from right to left, as RFC 6962 nests them. */
const foldRoots = (hashes: readonly Buffer[]): Buffer => hashes.reduceRight((right, left) => nodeHash(left, right));

/** Returns the roots of ranges in a tree of `size` leaves, with one call of `read`. */
export async function rootsOf(ranges: readonly LeafRange[], size: number, read: ReadParts): Promise<Buffer[]> {
  const parts = ranges.map((range) => subtreesOf(range).map((subtree) => partOf(subtree, size)));
  const roots = (await read(parts.flat())).map(rootOfRow);
  return parts.map((each) => foldRoots(roots.splice(0, each.length)));
}

/** The root of the tree when it had `size` leaves. */
export const treeRoot = async (size: number, read: ReadParts): Promise<Buffer> =>
  size === 0 ? EMPTY_ROOT : ((await rootsOf([{ from: 0, to: size }], size, read))[0] as Buffer);

/** Returns the proof's hashes from the leaf's sibling up (RFC 6962, 2.1.1). */
export const inclusionProof = (index: number, size: number, read: ReadParts): Promise<Buffer[]> =>
  rootsOf(inclusionRanges(index, size), size, read);

/** Returns the consistency proof (RFC 6962, 2.1.2). The proof from the empty tree is empty, as C2SP tlog-witness specifies. */
export const consistencyProof = async (older: number, newer: number, read: ReadParts): Promise<Buffer[]> =>
  older === 0 ? [] : rootsOf(consistencyRanges(older, newer), newer, read);
