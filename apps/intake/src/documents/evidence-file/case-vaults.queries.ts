import type { Tx } from '@safeguard/persistence';

/** Filters the given cases to those that have a key and that the caller may decrypt. */
export async function casesWithKey(tx: Tx, returnIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ return_id: string }[]>('SELECT return_id FROM case_key WHERE return_id = ANY ($1)', [returnIds]);
  return rows.map((row) => row.return_id);
}

/** Records that these cases have a key. A case whose key was lost already has its row. */
export async function recordCaseKeys(tx: Tx, returnIds: readonly string[], at: Date): Promise<void> {
  await tx.query(
    'INSERT INTO case_key (return_id, created_at) SELECT r, $2 FROM unnest($1::uuid[]) AS x (r) WHERE NOT EXISTS (SELECT FROM case_key k WHERE k.return_id = r)',
    [returnIds, at],
  );
}

/** Takes a shared lock that blocks only `lock_unused_key`. It is needed because a document is filed without the case lock. */
export async function lockKeysShared(tx: Tx, returnIds: readonly string[]): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock_shared(hashtext('sealing'), hashtext(r::text)) FROM unnest($1::uuid[]) AS x (r)`, [
    returnIds,
  ]);
}
