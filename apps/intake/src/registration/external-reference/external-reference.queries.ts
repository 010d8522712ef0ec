import type { Tx } from '@safeguard/persistence';

/**
 * Locks the case and returns whether its identity data is erased or being erased. An erasure waits for this transaction and then deletes
 * what it wrote.
 */
export async function lockAndCheckErased(tx: Tx, returnId: string): Promise<boolean> {
  await tx.query('SELECT FROM planned_return WHERE return_id = $1 FOR KEY SHARE', [returnId]);
  const rows = await tx.query<unknown[]>(`SELECT FROM erasure WHERE return_id = $1 AND part = 'file'`, [returnId]);
  return rows.length > 0;
}

/**
 * Records that the case has a key, because the audit log now holds a commitment made with it. Unclaimed keys are destroyed after a week.
 */
export async function recordCaseKey(tx: Tx, returnId: string, at: Date): Promise<void> {
  await tx.query('INSERT INTO case_key (return_id, created_at) VALUES ($1, $2) ON CONFLICT DO NOTHING', [returnId, at]);
}
