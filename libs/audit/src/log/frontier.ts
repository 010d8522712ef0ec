import { HASH_BYTES, hashesAbove } from '../merkle/hash.js';
import { TILE_WIDTH } from '../merkle/tile.js';
import { treeRoot } from '../merkle/tree-reader.js';

/** A tile that has just become full. */
export interface FullTile {
  readonly level: number;
  readonly index: number;
  readonly root: Buffer;
  readonly hashes: Buffer;
  /** The 255 hashes above `hashes`, level by level, with the root last. */
  readonly above: Buffer;
}

/** The right edge of a tree: the hashes of the partial tile at each level. Appending needs nothing else. */
export class Frontier {
  private constructor(
    private leaves: number,
    private readonly levels: Buffer[][],
  ) {}

  static of(size: number, levels: readonly (readonly Buffer[])[]): Frontier {
    levels.forEach((hashes, level) => {
      if (hashes.length !== Math.floor(size / TILE_WIDTH ** level) % TILE_WIDTH)
        throw new Error('the right edge of the audit log has holes');
    });
    return new Frontier(
      size,
      levels.map((hashes) => [...hashes]),
    );
  }

  get size(): number {
    return this.leaves;
  }

  /** Appends leaf hashes and returns the tiles that they filled, lowest level first. */
  append(hashes: readonly Buffer[]): FullTile[] {
    const full: FullTile[] = [];
    for (const hash of hashes) {
      this.leaves += 1;
      this.addAtLevel(0, hash, full);
    }
    return full;
  }

  private addAtLevel(level: number, hash: Buffer, full: FullTile[]): void {
    const edge = (this.levels[level] ??= []);
    edge.push(hash);
    if (edge.length < TILE_WIDTH) return;
    const hashes = Buffer.concat(edge);
    const above = hashesAbove(hashes);
    const root = above.subarray(-HASH_BYTES);
    full.push({ level, index: Math.floor(this.leaves / TILE_WIDTH ** (level + 1)) - 1, root, hashes, above });
    this.levels[level] = [];
    this.addAtLevel(level + 1, root, full);
  }

  /** The partial tile of a level. */
  edge(level: number): Buffer {
    return Buffer.concat(this.levels[level] ?? []);
  }

  /** Returns the root hash. It is computed from complete subtrees that all lie in the partial tiles. */
  root(): Promise<Buffer> {
    return treeRoot(this.leaves, (parts) =>
      Promise.resolve(parts.map(({ tile, from, count }) => Buffer.concat(this.levels[tile.level]?.slice(from, from + count) ?? []))),
    );
  }
}
