import type { Tx } from '@safeguard/persistence';

/** Of these cases, those of which something is sealed and that the caller may open. */
export async function sealedCases(tx: Tx, returnIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ return_id: string }[]>('SELECT return_id FROM case_key WHERE return_id = ANY ($1)', [returnIds]);
  return rows.map((row) => row.return_id);
}

/** A case whose key was lost has its note already. */
export async function noteSealed(tx: Tx, returnIds: readonly string[], at: Date): Promise<void> {
  await tx.query(
    'INSERT INTO case_key (return_id, created_at) SELECT r, $2 FROM unnest($1::uuid[]) AS x (r) WHERE NOT EXISTS (SELECT FROM case_key k WHERE k.return_id = r)',
    [returnIds, at],
  );
}

/** Keeps `lock_unused_key` away, and nobody else: a document is filed without the lock of its case. */
export async function holdKeys(tx: Tx, returnIds: readonly string[]): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock_shared(hashtext('sealing'), hashtext(r::text)) FROM unnest($1::uuid[]) AS x (r)`, [
    returnIds,
  ]);
}
