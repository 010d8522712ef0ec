import type { DataSource } from 'typeorm';
import type { WrappedKey } from './key-wrapper.js';

export type StoredKey = WrappedKey;

const COLUMNS = 'return_id AS id, kek, wrapped';

/** Inserts new keys in one statement. Repeating it in a retried transaction changes nothing. */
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

/** Replaces a key only if it is unchanged since it was read, so that a key destroyed or changed meanwhile is not restored. */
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

/** Returns a page of the keys that are not wrapped by the current key-encryption key, in order of id. */
export function keysToRewrap(store: DataSource, kek: string, after: string | undefined, limit: number): Promise<StoredKey[]> {
  return store.query(
    `SELECT ${COLUMNS} FROM case_key WHERE kek <> $1 AND ($2::uuid IS NULL OR return_id > $2::uuid) ORDER BY return_id LIMIT $3`,
    [kek, after ?? null, limit],
  );
}

/** Stores the secret unless one of that name exists, and returns the stored one. */
export async function ensureSecret(store: DataSource, fresh: WrappedKey): Promise<WrappedKey> {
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
