import type { DataSource } from 'typeorm';
import type { WrappedKey } from './key-wrapper.js';

export type StoredKey = WrappedKey;

const COLUMNS = 'return_id AS id, kek, wrapped';

/** New keys in one statement, whatever their number; repeated by a transaction that is tried again, it changes nothing. */
export async function insertKeys(store: DataSource, keys: readonly WrappedKey[], at: Date): Promise<void> {
  await store.query(
    `INSERT INTO case_key (return_id, kek, wrapped, created_at)
     SELECT k.id, k.kek, k.wrapped, $4 FROM unnest($1::uuid[], $2::text[], $3::bytea[]) AS k (id, kek, wrapped) ON CONFLICT DO NOTHING`,
    [keys.map(({ id }) => id), keys.map(({ kek }) => kek), keys.map(({ wrapped }) => wrapped), at],
  );
}

export function selectKeys(store: DataSource, returnIds: readonly string[]): Promise<StoredKey[]> {
  return store.query(`SELECT ${COLUMNS} FROM case_key WHERE return_id = ANY ($1::uuid[])`, [returnIds]);
}

/** Only where it is still what was read: a key destroyed or cut meanwhile does not come back. */
export async function replaceKey(store: DataSource, before: WrappedKey, after: WrappedKey): Promise<boolean> {
  const result = await store.query<[unknown, number]>('UPDATE case_key SET kek = $3, wrapped = $4 WHERE return_id = $1 AND wrapped = $2', [
    before.id,
    before.wrapped,
    after.kek,
    after.wrapped,
  ]);
  return result[1] === 1;
}

export async function deleteKeys(store: DataSource, returnIds: readonly string[]): Promise<number> {
  const result = await store.query<[unknown, number]>('DELETE FROM case_key WHERE return_id = ANY ($1::uuid[])', [returnIds]);
  return result[1];
}

/** Keys wrapped by another key-encryption key than the current one, by id. */
export function keysToRewrap(store: DataSource, kek: string, after: string | undefined, limit: number): Promise<StoredKey[]> {
  return store.query(
    `SELECT ${COLUMNS} FROM case_key WHERE kek <> $1 AND ($2::uuid IS NULL OR return_id > $2::uuid) ORDER BY return_id LIMIT $3`,
    [kek, after ?? null, limit],
  );
}

/** A page of keys made before `before`, by id. */
export async function keyIds(store: DataSource, before: Date, after: string | undefined, limit: number): Promise<string[]> {
  const rows: { id: string }[] = await store.query(
    `SELECT return_id AS id FROM case_key WHERE created_at < $1 AND ($2::uuid IS NULL OR return_id > $2::uuid) ORDER BY return_id LIMIT $3`,
    [before, after ?? null, limit],
  );
  return rows.map(({ id }) => id);
}

/** Marks which keys of a page belong to no case; destroys those that have belonged to none since before `until`. Returns how many. */
export async function settleUnclaimed(
  store: DataSource,
  page: readonly string[],
  claimed: readonly string[],
  now: Date,
  until: Date,
): Promise<number> {
  await store.query(
    `UPDATE case_key SET unclaimed_since = CASE WHEN return_id = ANY ($2::uuid[]) THEN NULL ELSE $3::timestamptz END
      WHERE return_id = ANY ($1::uuid[]) AND (unclaimed_since IS NULL) <> (return_id = ANY ($2::uuid[]))`,
    [page, claimed, now],
  );
  const result = await store.query<[unknown, number]>('DELETE FROM case_key WHERE return_id = ANY ($1::uuid[]) AND unclaimed_since < $2', [
    page,
    until,
  ]);
  return result[1];
}

/** The secret of that name; whoever comes first decides what it is. */
export async function secretOf(store: DataSource, fresh: WrappedKey): Promise<WrappedKey> {
  await store.query('INSERT INTO store_secret (name, kek, wrapped) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    fresh.id,
    fresh.kek,
    fresh.wrapped,
  ]);
  return (await selectSecret(store, fresh.id)) ?? fresh;
}

export async function selectSecret(store: DataSource, name: string): Promise<WrappedKey | undefined> {
  const rows: WrappedKey[] = await store.query('SELECT name AS id, kek, wrapped FROM store_secret WHERE name = $1', [name]);
  return rows[0];
}

export async function replaceSecret(store: DataSource, before: WrappedKey, after: WrappedKey): Promise<void> {
  await store.query('UPDATE store_secret SET kek = $3, wrapped = $4 WHERE name = $1 AND wrapped = $2', [
    before.id,
    before.wrapped,
    after.kek,
    after.wrapped,
  ]);
}
