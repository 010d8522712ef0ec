import type { Tx } from './transactions.js';

/** Takes a lock by name in this database until the transaction ends. Use it where there is no row to lock. */
export async function lockName(tx: Tx, name: string): Promise<void> {
  await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [name]);
}
