import type { Tx } from '@safeguard/persistence';
import { HASH_BYTES } from '../merkle/hash.js';
import { TILE_WIDTH } from '../merkle/tile.js';
import type { Tile } from '../merkle/tile.js';
import type { TilePart } from '../merkle/tree-reader.js';
import { ENTRY_COLUMNS, entryBytes } from './entry-bytes.js';
import type { EntryRow } from './entry-bytes.js';
import type { FullTile } from './frontier.js';

export interface CheckpointRow {
  readonly number: number;
  readonly size: number;
  readonly root: Buffer;
  readonly note: string;
}
/** A checkpoint with the cosignature lines of its witnesses. */
export interface WitnessedCheckpoint extends CheckpointRow {
  readonly lines: readonly string[];
}

const CHECKPOINT = 'c.number::text AS number, c.size::text AS size, c.root, c.note';
const WITNESSED_CHECKPOINT = `${CHECKPOINT}, ARRAY(SELECT s.line FROM audit_cosignature s WHERE s.size = c.size ORDER BY s.witness) AS lines`;
const latest = (columns: string): string => `SELECT ${columns} FROM audit_checkpoint c ORDER BY c.size DESC LIMIT 1`;

type RawCheckpoint = { readonly number: string; readonly size: string } & Pick<WitnessedCheckpoint, 'root' | 'note' | 'lines'>;

const checkpointsOf = (result: unknown): WitnessedCheckpoint[] =>
  (result as RawCheckpoint[]).map((row) => ({ ...row, number: Number(row.number), size: Number(row.size) }));

/** Takes the lock that allows one sequencer at a time across all replicas. A caller that does not get it has nothing to do. */
export async function tryLockLog(tx: Tx): Promise<boolean> {
  const result: unknown = await tx.query(`SELECT pg_try_advisory_xact_lock(hashtext('return-safeguard-audit-log')) AS locked`);
  return (result as { locked: boolean }[])[0]?.locked === true;
}

/**
 * Returns committed entries that have no number yet, in id order. A scalar sub-select is looked up by index; an anti join may read the
 * whole log.
 */
export async function pendingEntries(tx: Tx, limit: number): Promise<EntryRow[]> {
  const result: unknown = await tx.query(
    `SELECT ${ENTRY_COLUMNS} FROM audit_pending p
     CROSS JOIN LATERAL (SELECT * FROM audit_entry one WHERE one.audit_entry_id = p.audit_entry_id LIMIT 1) e
     WHERE (SELECT l.leaf_index FROM audit_leaf l WHERE l.audit_entry_id = p.audit_entry_id) IS NULL ORDER BY p.audit_entry_id LIMIT $1`,
    [limit],
  );
  return result as EntryRow[];
}

/** Returns the latest checkpoint without its cosignatures, which the sequencer does not read. */
export async function latestCheckpoint(tx: Tx): Promise<CheckpointRow | undefined> {
  return checkpointsOf(await tx.query(latest(CHECKPOINT)))[0];
}

/** The signed note with its cosignatures. */
export const noteOf = ({ note, lines }: WitnessedCheckpoint): string => note + lines.map((line) => `${line}\n`).join('');

export async function latestWitnessedCheckpoint(tx: Tx): Promise<WitnessedCheckpoint | undefined> {
  return checkpointsOf(await tx.query(latest(WITNESSED_CHECKPOINT)))[0];
}

export async function latestCosigned(tx: Tx): Promise<WitnessedCheckpoint | undefined> {
  return checkpointsOf(
    await tx.query(`SELECT ${WITNESSED_CHECKPOINT} FROM audit_checkpoint c WHERE c.size = (SELECT max(size) FROM audit_cosignature)`),
  )[0];
}

/**
 * Returns an entry's leaf index (null while pending) and the checkpoint of this size, or else the newest checkpoint. A proof needs both,
 * and this reads them in one round trip. Returns undefined if the entry does not exist.
 */
export async function findEntryWithCheckpoint(
  tx: Tx,
  entry: string,
  size: number | undefined,
): Promise<{ readonly index: number | null; readonly checkpoint: WitnessedCheckpoint | undefined } | undefined> {
  const checkpoint =
    size === undefined ? latest(WITNESSED_CHECKPOINT) : `SELECT ${WITNESSED_CHECKPOINT} FROM audit_checkpoint c WHERE c.size = $2`;
  const result: unknown = await tx.query(
    `SELECT (SELECT l.leaf_index FROM audit_leaf l WHERE l.audit_entry_id = e.audit_entry_id)::text AS "leafIndex", k.*
     FROM audit_entry e LEFT JOIN LATERAL (${checkpoint}) k ON true WHERE e.audit_entry_id = $1`,
    [entry, ...(size === undefined ? [] : [size])],
  );
  const [row] = result as ({ readonly leafIndex: string | null; readonly note: string | null } & Omit<RawCheckpoint, 'note'>)[];
  if (row === undefined) return undefined;
  const { leafIndex, note, ...found } = row;
  return {
    index: leafIndex === null ? null : Number(leafIndex),
    checkpoint: note === null ? undefined : checkpointsOf([{ ...found, note }])[0],
  };
}

export async function checkpointOfSize(tx: Tx, size: number): Promise<WitnessedCheckpoint | undefined> {
  return checkpointsOf(await tx.query(`SELECT ${WITNESSED_CHECKPOINT} FROM audit_checkpoint c WHERE c.size = $1`, [size]))[0];
}

/** Newest first. */
export async function listCheckpoints(tx: Tx, before: string | null, limit: number): Promise<WitnessedCheckpoint[]> {
  return checkpointsOf(
    await tx.query(
      `SELECT ${WITNESSED_CHECKPOINT} FROM audit_checkpoint c WHERE c.size < coalesce($1, 9223372036854775807) ORDER BY c.size DESC LIMIT $2`,
      [before, limit],
    ),
  );
}

/** Stores one cosignature per witness and size. A repeat changes nothing. */
export async function insertCosignature(tx: Tx, size: number, witness: string, line: string): Promise<void> {
  await tx.query('INSERT INTO audit_cosignature (size, witness, line) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [size, witness, line]);
}

export async function countLeaves(tx: Tx): Promise<number> {
  const result: unknown = await tx.query('SELECT (coalesce(max(leaf_index), -1) + 1)::text AS leaves FROM audit_leaf');
  return Number((result as { leaves: string }[])[0]?.leaves);
}

/**
 * Builds entries from their current rows, not from the copy stored with the hash, so that hashing a bundle reveals changes. A deleted entry
 * is empty.
 */
export async function entriesBetween(tx: Tx, from: number, to: number): Promise<Buffer[]> {
  const result: unknown = await tx.query(
    `SELECT ${ENTRY_COLUMNS} FROM audit_leaf l LEFT JOIN audit_entry e USING (audit_entry_id)
     WHERE l.leaf_index >= $1 AND l.leaf_index < $2 ORDER BY l.leaf_index`,
    [from, to],
  );
  return (result as (Omit<EntryRow, 'entry'> & { entry: string | null })[]).map(({ entry, ...row }) =>
    entry === null ? Buffer.alloc(0) : entryBytes({ entry, ...row }),
  );
}

/** Builds SQL that reads `count` hashes of level `a.level` from `first` on, for hashes that are not yet in a full tile. */
const rightEdgeSql = (first: string, count: string): string =>
  `CASE WHEN a.level = 0
     THEN (SELECT string_agg(l.leaf_hash, '' ORDER BY l.leaf_index) FROM audit_leaf l
            WHERE l.leaf_index >= ${first} AND l.leaf_index < ${first} + ${count} HAVING count(*) = ${count})
     ELSE (SELECT string_agg(t.root, '' ORDER BY t.tile_index) FROM audit_tile t
            WHERE t.level = a.level - 1 AND t.tile_index >= ${first} AND t.tile_index < ${first} + ${count} HAVING count(*) = ${count}) END`;

const missingTileError = (): Error => new Error('the audit log lacks a tile');

/**
 * Returns the bytes of the tiles in order, and throws if one is incomplete. At the right edge, level 0 uses leaf hashes and higher levels
 * use the roots of the full tiles below.
 */
export async function readTiles(tx: Tx, tiles: readonly Tile[]): Promise<Buffer[]> {
  const result: unknown = await tx.query(
    `SELECT coalesce(
         (SELECT substring(t.hashes FROM 1 FOR a.width * ${String(HASH_BYTES)}) FROM audit_tile t WHERE t.level = a.level AND t.tile_index = a.tile_index),
         ${rightEdgeSql('a.tile_index * 256', 'a.width')}) AS bytes
     FROM unnest($1::smallint[], $2::bigint[], $3::int[]) WITH ORDINALITY AS a (level, tile_index, width, place) ORDER BY a.place`,
    [tiles.map(({ level }) => level), tiles.map(({ index }) => index), tiles.map(({ width }) => width)],
  );
  return (result as { bytes: Buffer | null }[]).map(({ bytes }, at) => {
    if (bytes?.length !== (tiles[at] as Tile).width * HASH_BYTES) throw missingTileError();
    return bytes;
  });
}

/** Returns the position of a part's root hash in a full tile. The tile's own hashes come first, then each level above them. */
const positionInTile = ({ from, count }: TilePart): number => 2 * TILE_WIDTH - (2 * TILE_WIDTH) / count + from / count;

/**
 * Formats a PostgreSQL array literal. The driver would inspect each value separately, which is the most expensive part of sending a proof's
 * query.
 */
const toArrayLiteral = (values: readonly number[]): string => `{${values.join(',')}}`;

/** Returns each part's root hash if its tile is full, and otherwise the part's own hashes. Reads nothing else of a tile. */
export async function readParts(tx: Tx, parts: readonly TilePart[]): Promise<Buffer[]> {
  const result: unknown = await tx.query(
    `SELECT coalesce(
         (SELECT CASE WHEN a.place < ${String(TILE_WIDTH)} THEN substring(t.hashes FROM a.place * ${String(HASH_BYTES)} + 1 FOR ${String(HASH_BYTES)})
                   ELSE substring(t.above FROM (a.place - ${String(TILE_WIDTH)}) * ${String(HASH_BYTES)} + 1 FOR ${String(HASH_BYTES)}) END
            FROM audit_tile t WHERE t.level = a.level AND t.tile_index = a.tile_index),
         ${rightEdgeSql('a.tile_index * 256 + a.start', 'a.count')}) AS bytes
     FROM unnest($1::smallint[], $2::bigint[], $3::int[], $4::int[], $5::int[]) WITH ORDINALITY AS a (level, tile_index, start, count, place, nth)
     ORDER BY a.nth`,
    [
      toArrayLiteral(parts.map(({ tile }) => tile.level)),
      toArrayLiteral(parts.map(({ tile }) => tile.index)),
      toArrayLiteral(parts.map(({ from }) => from)),
      toArrayLiteral(parts.map(({ count }) => count)),
      toArrayLiteral(parts.map(positionInTile)),
    ],
  );
  return (result as { bytes: Buffer | null }[]).map(({ bytes }, at) => {
    if (bytes?.length !== HASH_BYTES && bytes?.length !== (parts[at] as TilePart).count * HASH_BYTES) throw missingTileError();
    return bytes;
  });
}

export interface NewLeaf {
  readonly entry: string;
  readonly hash: Buffer;
  readonly bytes: Buffer;
}

/** Stores the leaves from index `size` on, the tiles that they filled, and the new checkpoint. */
export async function appendToLog(
  tx: Tx,
  size: number,
  leaves: readonly NewLeaf[],
  tiles: readonly FullTile[],
  checkpoint: CheckpointRow,
): Promise<void> {
  const entries = leaves.map(({ entry }) => entry);
  await tx.query(
    `INSERT INTO audit_leaf (leaf_index, audit_entry_id, leaf_hash, entry)
     SELECT $1::bigint + place - 1, entry_id, hash, bytes
     FROM unnest($2::bigint[], $3::bytea[], $4::bytea[]) WITH ORDINALITY AS leaf (entry_id, hash, bytes, place)`,
    [size, entries, leaves.map(({ hash }) => hash), leaves.map(({ bytes }) => bytes)],
  );
  if (tiles.length > 0) {
    await tx.query(
      `INSERT INTO audit_tile (level, tile_index, root, hashes, above)
       SELECT * FROM unnest($1::smallint[], $2::bigint[], $3::bytea[], $4::bytea[], $5::bytea[])`,
      [
        tiles.map((t) => t.level),
        tiles.map((t) => t.index),
        tiles.map((t) => t.root),
        tiles.map((t) => t.hashes),
        tiles.map((t) => t.above),
      ],
    );
  }
  await tx.query('INSERT INTO audit_checkpoint (number, size, root, note) VALUES ($1, $2, $3, $4)', [
    checkpoint.number,
    checkpoint.size,
    checkpoint.root,
    checkpoint.note,
  ]);
  await tx.query('DELETE FROM audit_pending WHERE audit_entry_id = ANY($1::bigint[])', [entries]);
}

/**
 * Returns the entries of the oldest remaining tile that were recorded before `keptSince`. Returns none unless further entries follow that
 * tile.
 */
export async function oldestExpiredTile(
  tx: Tx,
  keptSince: Date,
): Promise<{ readonly first: number; readonly entries: readonly EntryRow[] }> {
  const result: unknown = await tx.query(
    `SELECT o.first::text AS first, ${ENTRY_COLUMNS}
     FROM (SELECT min(leaf_index) AS first, max(leaf_index) AS last FROM audit_leaf) o
       JOIN audit_leaf l ON l.leaf_index < o.first + $1 JOIN audit_entry e USING (audit_entry_id)
     WHERE o.last >= o.first + $1 AND e.recorded_at < $2
     ORDER BY l.leaf_index`,
    [TILE_WIDTH, keptSince],
  );
  const entries = result as (EntryRow & { readonly first: string })[];
  return { first: Number(entries[0]?.first), entries };
}

export async function deleteExpiredEntries(tx: Tx, below: number): Promise<void> {
  await tx.query('SELECT end_audit_entries($1)', [below]);
}
