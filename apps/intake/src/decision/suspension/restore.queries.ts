import type { Tx } from '@safeguard/persistence';

/** Returns whether this database was restored or promoted since the last call. Other replicas wait here until the transaction ends. */
export async function detectRestore(tx: Tx): Promise<boolean> {
  await tx.query('SET LOCAL idle_in_transaction_session_timeout = 0'); // The transaction stays open while all returns are being suspended.
  const [{ restored }] = await tx.query<[{ restored: boolean }]>('SELECT note_restore() AS restored');
  return restored;
}

/**
 * Returns the authorities with no active suspension order from this account. Authorities without a return are included, because they could
 * register the person again.
 */
export async function authoritiesNotSuspendedBy(tx: Tx, userId: string): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>(
    `SELECT organisation FROM planned_return WHERE submitted_at IS NOT NULL UNION SELECT known_authorities()
     EXCEPT SELECT o.organisation FROM suspension_order o LEFT JOIN suspension_order_end e USING (suspension_order_id)
             WHERE o.ordered_by = $1 AND e.ended_at IS NULL`,
    [userId],
  );
  return rows.map(({ organisation }) => organisation);
}

/** Ensures that the next event of every return that is not closed has a version above `version`. */
export async function advanceEventVersions(tx: Tx, version: number): Promise<void> {
  await tx.query(
    `UPDATE planned_return SET event_version = $1 WHERE return_id = ANY (ARRAY(
       SELECT return_id FROM planned_return WHERE state <> 'closed' AND event_version < $1 ORDER BY return_id FOR NO KEY UPDATE))`,
    [version],
  );
}
