import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { writeBundle } from '../log/entry-bundle.js';
import { Frontier } from '../log/frontier.js';
import { isConfidential, withheld } from '../log/withheld-entry.js';
import { leafHash } from '../merkle/hash.js';
import { bundlePath, hashesOf, TILE_WIDTH, tilePath, tilesOf } from '../merkle/tile.js';
import type { StoredCheckpoint, LogSource } from './log-source.js';

/**
 * Writes a log to a folder in the tiled layout and returns its size. Hashes are recomputed from the entries, unless these have expired. The
 * copy is made for others, so it withholds the entries about complaints.
 */
export async function exportLog(source: LogSource, folder: string): Promise<number> {
  let last: StoredCheckpoint | undefined;
  for await (const held of source.checkpoints()) last = held;
  if (last === undefined) throw new Error('the log has no checkpoint yet');
  const write = async (path: string, bytes: Buffer | string): Promise<void> => {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), bytes);
  };
  const frontier = Frontier.of(0, []);
  const { size } = last;
  for (let from = 0; from < size; from += TILE_WIDTH) {
    const to = Math.min(from + TILE_WIDTH, size);
    const leaves = await source.leaves(from, to);
    const entries = leaves.map(({ bytes }) => (isConfidential(bytes) ? withheld(bytes) : bytes));
    const hashes = leaves.map(({ bytes, withheldHash }) => withheldHash ?? leafHash(bytes));
    const [expiredTile] = entries.length === 0 ? await source.tiles([{ level: 0, index: from / TILE_WIDTH, width: TILE_WIDTH }]) : [];
    if (expiredTile === undefined && entries.length !== to - from)
      throw new Error(`the log lacks entries between ${String(from)} and ${String(to)}`);
    if (expiredTile === undefined) await write(bundlePath({ index: from / TILE_WIDTH, width: to - from }), writeBundle(entries));
    for (const tile of frontier.append(expiredTile ? hashesOf(expiredTile.hashes) : hashes))
      await write(tilePath({ ...tile, width: TILE_WIDTH }), tile.hashes);
  }
  for (const tile of tilesOf(size)) if (tile.width < TILE_WIDTH) await write(tilePath(tile), frontier.edge(tile.level));
  const cosignatures = last.cosignatures.map(({ line }) => `${line}\n`).join('');
  await write('checkpoint', last.note + cosignatures);
  return size;
}
