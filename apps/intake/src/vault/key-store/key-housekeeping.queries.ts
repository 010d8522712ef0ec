import type { DataSource } from 'typeorm';

export interface ListedKey {
  readonly id: string;
  /** Whether an earlier housekeeping run found the record that owns the key. */
  readonly wasClaimed: boolean;
}

/** Returns one page of the keys created before `before`, in order of id. */
export function listKeys(store: DataSource, before: Date, after: string | undefined, limit: number): Promise<ListedKey[]> {
  return store.query(
    `SELECT return_id AS id, claimed_at IS NOT NULL AS "wasClaimed" FROM case_key
      WHERE created_at < $1 AND ($2::uuid IS NULL OR return_id > $2::uuid) ORDER BY return_id LIMIT $3`,
    [before, after ?? null, limit],
  );
}

/** Maps a key to true if a record needs it, and to false if its record was erased. A key without a known owner is left out. */
export async function keyClaims(cases: DataSource, ids: readonly string[]): Promise<ReadonlyMap<string, boolean>> {
  const rows: { id: string; isNeeded: boolean }[] = await cases.query('SELECT id, is_needed AS "isNeeded" FROM key_claims($1)', [ids]);
  return new Map(rows.map(({ id, isNeeded }) => [id, isNeeded]));
}

export async function markClaimed(store: DataSource, ids: readonly string[], now: Date): Promise<void> {
  await store.query(
    `UPDATE case_key SET unclaimed_since = NULL, claimed_at = coalesce(claimed_at, $2)
      WHERE return_id = ANY ($1::uuid[]) AND (unclaimed_since IS NOT NULL OR claimed_at IS NULL)`,
    [ids, now],
  );
}

/** Marks these keys as unclaimed, and destroys those that were marked before `until`. Returns how many it destroyed. */
export async function purgeKeys(store: DataSource, ids: readonly string[], now: Date, until: Date): Promise<number> {
  await store.query('UPDATE case_key SET unclaimed_since = $2 WHERE return_id = ANY ($1::uuid[]) AND unclaimed_since IS NULL', [ids, now]);
  const [, count] = await store.query<[unknown, number]>(
    'DELETE FROM case_key WHERE return_id = ANY ($1::uuid[]) AND unclaimed_since < $2',
    [ids, until],
  );
  return count;
}
