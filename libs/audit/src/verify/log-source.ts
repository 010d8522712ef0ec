import type { EntryRow } from '../log/entry-bytes.js';
import type { Tile } from '../merkle/tile.js';

/** A leaf as a source stores it. */
export interface StoredLeaf {
  readonly index: number;
  readonly bytes: Buffer;
  /** The hash stored with the bytes, and the id of the entry that they claim to come from. Only a database has these. */
  readonly hash?: Buffer;
  readonly entry?: string;
  /** The leaf hash of an entry that a bundle withholds from its reader. */
  readonly withheldHash?: Buffer | undefined;
  /** The current row. It is null if deleted, and absent if the source has no rows. */
  readonly row?: EntryRow | null;
}

export interface StoredTile {
  readonly hashes: Buffer;
  readonly root?: Buffer;
  readonly above?: Buffer;
}

export interface StoredCheckpoint {
  /** The checkpoint's gapless sequence number. Only a database has it. */
  readonly number?: number;
  readonly size: number;
  readonly root?: Buffer;
  readonly note: string;
  readonly cosignatures: readonly { readonly witness: string; readonly line: string }[];
}

export interface Finding {
  /** Where the fault was found, for example `entry 42 (leaf 41)`, `tile 0/3` or `checkpoint 17`. */
  readonly place: string;
  readonly fault: string;
}

/** A source from which a log is read. The verifier trusts nothing that it returns. */
export interface LogSource {
  /** Ascending by size. */
  checkpoints(): AsyncIterable<StoredCheckpoint>;
  /** Returns the leaves from `from` (inclusive) to `to` (exclusive), in order. Missing leaves are left out. */
  leaves(from: number, to: number): Promise<readonly StoredLeaf[]>;
  /** Returns undefined for each missing tile. */
  tiles(tiles: readonly Tile[]): Promise<readonly (StoredTile | undefined)[]>;
  /** Reports stored data that should be part of the log but is not. `size` is the size of the last checkpoint. */
  strays(size: number): AsyncIterable<Finding>;
  close(): Promise<void>;
}
