import pg from 'pg';
import { ENTRY_COLUMNS } from '../log/entry-bytes.js';
import type { EntryRow } from '../log/entry-bytes.js';
import { TILE_WIDTH } from '../merkle/tile.js';
import type { Tile } from '../merkle/tile.js';
import { changedRecords } from './case-record.js';
import type { Finding, StoredCheckpoint, StoredLeaf, StoredTile, LogSource } from './log-source.js';

const PAGE = 1_000;
const WAITED_TOO_LONG = "interval '10 minutes'";

type LeafRow = { readonly index: string; readonly leafEntry: string; readonly hash: Buffer; readonly bytes: Buffer } & Partial<EntryRow>;

/** Reads a log from a service's database in one snapshot, with any role that has access. */
export class DatabaseSource implements LogSource {
  private constructor(private readonly client: pg.Client) {}

  static async open(url: string): Promise<DatabaseSource> {
    const client = new pg.Client({ connectionString: url });
    client.on('error', () => undefined); // The next query rejects instead. An uncaught error would exit with the code of a finding.
    await client.connect();
    await client.query("SET TimeZone = 'UTC'; SET DateStyle = 'ISO, MDY'");
    await client.query("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT set_config('app.roles', 'auditor', true)");
    await client.query("SELECT set_config('app.verifies_log', 'true', true)");
    return new DatabaseSource(client);
  }

  async close(): Promise<void> {
    await this.client.end();
  }

  private async rows<T extends object>(sql: string, values: readonly unknown[] = []): Promise<T[]> {
    return (await this.client.query<T & pg.QueryResultRow>(sql, [...values])).rows;
  }

  async *checkpoints(): AsyncIterable<StoredCheckpoint> {
    for (let after = '-9223372036854775808'; ;) {
      const page = await this.rows<{
        number: string;
        size: string;
        root: Buffer;
        note: string;
        cosignatures: StoredCheckpoint['cosignatures'];
      }>(
        `SELECT c.number::text AS number, c.size::text AS size, c.root, c.note,
           coalesce((SELECT json_agg(json_build_object('witness', s.witness, 'line', s.line)) FROM audit_cosignature s WHERE s.size = c.size), '[]') AS cosignatures
         FROM audit_checkpoint c WHERE c.size > $1 ORDER BY c.size LIMIT ${String(PAGE)}`,
        [after],
      );
      for (const row of page) yield { ...row, number: Number(row.number), size: Number(row.size) };
      const last = page.at(-1);
      if (last === undefined) return;
      after = last.size;
    }
  }

  async leaves(from: number, to: number): Promise<StoredLeaf[]> {
    const rows = await this.rows<LeafRow>(
      `SELECT l.leaf_index::text AS index, l.audit_entry_id::text AS "leafEntry", l.leaf_hash AS hash, l.entry AS bytes, ${ENTRY_COLUMNS}
       FROM audit_leaf l LEFT JOIN audit_entry e USING (audit_entry_id) WHERE l.leaf_index >= $1 AND l.leaf_index < $2 ORDER BY l.leaf_index`,
      [from, to],
    );
    return rows.map(({ index, leafEntry, hash, bytes, ...row }) => ({
      index: Number(index),
      entry: leafEntry,
      hash,
      bytes,
      row: row.entry === undefined || (row.entry as string | null) === null ? null : (row as EntryRow),
    }));
  }

  async tiles(tiles: readonly Tile[]): Promise<(StoredTile | undefined)[]> {
    const rows = await this.rows<{ level: number; index: string } & Required<StoredTile>>(
      `SELECT t.level, t.tile_index::text AS index, t.hashes, t.root, t.above
       FROM unnest($1::smallint[], $2::bigint[]) AS asked (level, tile_index) JOIN audit_tile t USING (level, tile_index)`,
      [tiles.map(({ level }) => level), tiles.map(({ index }) => index)],
    );
    const found = new Map(rows.map(({ level, index, ...held }) => [`${String(level)}/${index}`, held]));
    return tiles.map(({ level, index, width }) => (width === TILE_WIDTH ? found.get(`${String(level)}/${String(index)}`) : undefined));
  }

  async *strays(size: number): AsyncIterable<Finding> {
    const queries: readonly [string, readonly unknown[]][] = [
      [
        `SELECT 'entry ' || audit_entry_id || ' (leaf ' || leaf_index || ')' AS place, 'has a number that no checkpoint covers' AS fault
         FROM audit_leaf WHERE leaf_index >= $1 OR leaf_index < 0 ORDER BY leaf_index`,
        [size],
      ],
      [
        `SELECT 'tile ' || level || '/' || tile_index AS place, 'belongs to no tree of this size' AS fault FROM audit_tile
         WHERE level < 0 OR level > 6 OR tile_index < 0 OR tile_index >= div($1::numeric, power(256::numeric, level + 1)) ORDER BY level, tile_index`,
        [size],
      ],
      [
        `SELECT 'entry ' || e.audit_entry_id AS place, CASE WHEN p.audit_entry_id IS NULL THEN 'is not in the log and does not wait for it'
           ELSE 'waits for the log although it says ' || e.recorded_at || ': written in afterwards, or left out' END AS fault
         FROM audit_entry e LEFT JOIN audit_leaf l USING (audit_entry_id) LEFT JOIN audit_pending p USING (audit_entry_id)
         WHERE l.audit_entry_id IS NULL AND (p.audit_entry_id IS NULL OR e.recorded_at < (
           SELECT max(n.recorded_at) FROM audit_leaf t JOIN audit_entry n USING (audit_entry_id)
           WHERE t.leaf_index > (SELECT max(leaf_index) - 100 FROM audit_leaf)) - ${WAITED_TOO_LONG})
         ORDER BY e.audit_entry_id`,
        [],
      ],
      [
        `SELECT 'entry ' || p.audit_entry_id AS place, CASE WHEN l.audit_entry_id IS NULL THEN 'waited for the log and is gone' ELSE 'is in the log and waits again' END AS fault
         FROM audit_pending p LEFT JOIN audit_leaf l USING (audit_entry_id) LEFT JOIN audit_entry e USING (audit_entry_id)
         WHERE l.audit_entry_id IS NOT NULL OR e.audit_entry_id IS NULL ORDER BY p.audit_entry_id`,
        [],
      ],
      [
        `SELECT 'checkpoint of size ' || s.size AS place, 'is missing, but ' || s.witness || ' cosigned it' AS fault
         FROM audit_cosignature s LEFT JOIN audit_checkpoint c USING (size) WHERE c.size IS NULL ORDER BY s.size, s.witness`,
        [],
      ],
    ];
    for (const [sql, values] of queries) yield* await this.rows<Finding>(`${sql} LIMIT 10000`, values);
    yield* changedRecords(this.client);
  }
}
