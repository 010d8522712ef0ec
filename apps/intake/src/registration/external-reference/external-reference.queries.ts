import type { Tx } from '@safeguard/persistence';

/** Whether who it is about is erased, or about to be. Whoever erases waits for whoever asked, and then takes away what they left. */
export async function isErasedOnceLocked(tx: Tx, returnId: string): Promise<boolean> {
  await tx.query('SELECT FROM planned_return WHERE return_id = $1 FOR KEY SHARE', [returnId]);
  const rows = await tx.query<unknown[]>(`SELECT FROM erasure WHERE return_id = $1 AND part = 'file'`, [returnId]);
  return rows.length > 0;
}

/** That the case has a key, of which the log now holds a commitment: a key that no case claims is destroyed after a week. */
export async function noteKey(tx: Tx, returnId: string, at: Date): Promise<void> {
  await tx.query('INSERT INTO case_key (return_id, created_at) VALUES ($1, $2) ON CONFLICT DO NOTHING', [returnId, at]);
}
