import type { Tx } from '@safeguard/persistence';
import { lruCapacity } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { rootOfRow } from '../merkle/hash.js';
import type { TilePart } from '../merkle/tree-reader.js';
import { readParts } from './audit-log.queries.js';

/** The cache size. A log of ten million entries has 77,000 hashes above its lowest tiles, and each proof needs about twenty. */
const MAX_CACHED_HASHES = 100_000;

const keyOf = ({ tile, from, count }: TilePart): string => `${String(tile.level)}/${String(tile.index)}/${String(from)}/${String(count)}`;

/**
 * Caches the hashes of complete subtrees, which never change as the log grows. Tiles and entries are never served from this cache, so their
 * readers still detect a superuser's changes.
 */
export class KnownHashes {
  /** Holds hashes as 32-character strings, because a small buffer would keep alive the large buffer that it was sliced from. */
  private readonly hashes = new LRUCache<string, string>(lruCapacity(MAX_CACHED_HASHES));

  /** Returns the root hash of each part, in order, with at most one statement. */
  async read(tx: Tx, parts: readonly TilePart[]): Promise<Buffer[]> {
    const known = parts.map((part) => this.hashes.get(keyOf(part)));
    const missing = parts.filter((_, at) => known[at] === undefined);
    const read = missing.length === 0 ? [] : (await readParts(tx, missing)).map((row) => rootOfRow(row).toString('latin1'));
    missing.forEach((part, at) => this.hashes.set(keyOf(part), read[at]));
    return known.map((hash) => Buffer.from(hash ?? read.shift() ?? '', 'latin1'));
  }
}
