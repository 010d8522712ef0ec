import { parseBundle } from '../log/entry-bundle.js';
import { withheldHash } from '../log/withheld-entry.js';
import { bundlePath, TILE_WIDTH, tilePath } from '../merkle/tile.js';
import type { Tile } from '../merkle/tile.js';
import { parseCheckpoint } from '../note/checkpoint.js';
import { parseNote } from '../note/note.js';
import type { Finding, StoredCheckpoint, StoredLeaf, StoredTile, LogSource } from './log-source.js';

/** Fetches a path relative to the log's prefix. Returns undefined if it does not exist. */
export type Fetch = (path: string) => Promise<Buffer | undefined>;

/** Reads a log in the C2SP tlog-tiles layout over HTTP or from a folder: its last checkpoint, tiles and entries. */
export class TiledSource implements LogSource {
  private size = 0;

  constructor(private readonly fetch: Fetch) {}

  async *checkpoints(): AsyncIterable<StoredCheckpoint> {
    const note = (await this.fetch('checkpoint'))?.toString('utf8');
    if (note === undefined) return;
    this.size = parseCheckpoint(parseNote(note)?.text ?? '')?.size ?? 0;
    await Promise.resolve();
    yield { size: this.size, note, cosignatures: [] };
  }

  async leaves(from: number, to: number): Promise<StoredLeaf[]> {
    const leaves: StoredLeaf[] = [];
    for (let index = Math.floor(from / TILE_WIDTH); index * TILE_WIDTH < Math.min(to, this.size); index += 1) {
      const bytes = await this.fetchTile({ index, width: this.widthOf(0, index) }, bundlePath);
      const entries = parseBundle(bytes ?? Buffer.alloc(0)) ?? [];
      entries.forEach((entry, at) => leaves.push({ index: index * TILE_WIDTH + at, bytes: entry, withheldHash: withheldHash(entry) }));
    }
    return leaves.filter(({ index }) => index >= from && index < to);
  }

  async tiles(tiles: readonly Tile[]): Promise<(StoredTile | undefined)[]> {
    const held: (StoredTile | undefined)[] = [];
    for (const tile of tiles) {
      const width = this.widthOf(tile.level, tile.index);
      const hashes = width > 0 ? await this.fetchTile({ ...tile, width }, tilePath) : undefined;
      held.push(hashes && { hashes });
    }
    return held;
  }

  // oxlint-disable-next-line typescript/require-await -- the interface is asynchronous
  async *strays(): AsyncIterable<Finding> {
    yield* [];
  }

  async close(): Promise<void> {
    // There is nothing to close.
  }

  private widthOf(level: number, index: number): number {
    return Math.min(TILE_WIDTH, Math.floor(this.size / TILE_WIDTH ** level) - index * TILE_WIDTH);
  }

  /** Fetches a tile. Falls back to the full tile, which may have replaced the partial tile. */
  private async fetchTile<T extends { readonly width: number }>(tile: T, pathOf: (tile: T) => string): Promise<Buffer | undefined> {
    return (await this.fetch(pathOf(tile))) ?? this.fetch(pathOf({ ...tile, width: TILE_WIDTH }));
  }
}
