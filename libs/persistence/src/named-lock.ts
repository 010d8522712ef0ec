import type { Tx } from './transactions.js';

/** Waits for whoever holds that name in this database, and holds it until the transaction ends: for what has no row to lock. */
export async function lockName(tx: Tx, name: string): Promise<void> {
  await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [name]);
}
