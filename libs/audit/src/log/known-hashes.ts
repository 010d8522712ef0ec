import type { Tx } from '@safeguard/persistence';
import { roomFor } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { rootOfRow } from '../merkle/hash.js';
import type { TilePart } from '../merkle/tree-reader.js';
import { readParts } from './audit-log.queries.js';

/** A log of ten million entries has 77,000 hashes above its lowest tiles, and every proof needs some twenty of them. */
const MOST = 100_000;

const keyOf = ({ tile, from, count }: TilePart): string => `${String(tile.level)}/${String(tile.index)}/${String(from)}/${String(count)}`;

/**
 * Hashes of complete subtrees never change, however the log grows: a proof asks the database only for those that none needed lately.
 * What a superuser changes meanwhile is found by who reads tiles and entries, which are never served from here.
 */
export class KnownHashes {
  /** As text of 32 characters: a small buffer would keep alive the large one that it was cut from. */
  private readonly hashes = new LRUCache<string, string>(roomFor(MOST));

  /** The hash above each part, in their order, by one statement or none. */
  async read(tx: Tx, parts: readonly TilePart[]): Promise<Buffer[]> {
    const known = parts.map((part) => this.hashes.get(keyOf(part)));
    const missing = parts.filter((_, at) => known[at] === undefined);
    const read = missing.length === 0 ? [] : (await readParts(tx, missing)).map((row) => rootOfRow(row).toString('latin1'));
    missing.forEach((part, at) => this.hashes.set(keyOf(part), read[at]));
    return known.map((hash) => Buffer.from(hash ?? read.shift() ?? '', 'latin1'));
  }
}
