import type { Tx } from '@safeguard/persistence';

/** Whether this database was restored or promoted since that was last asked. Other replicas wait here until the transaction ends. */
export async function noteRestore(tx: Tx): Promise<boolean> {
  await tx.query('SET LOCAL idle_in_transaction_session_timeout = 0'); // it stays open while every return is suspended
  const [{ restored }] = await tx.query<[{ restored: boolean }]>('SELECT note_restore() AS restored');
  return restored;
}

/** Authorities against which no order of this account stands; also those without a return, who could register her anew. */
export async function authoritiesNotSuspendedBy(tx: Tx, userId: string): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>(
    `SELECT organisation FROM planned_return WHERE submitted_at IS NOT NULL UNION SELECT known_authorities()
     EXCEPT SELECT o.organisation FROM suspension_order o LEFT JOIN suspension_order_end e USING (suspension_order_id)
             WHERE o.ordered_by = $1 AND e.ended_at IS NULL`,
    [userId],
  );
  return rows.map(({ organisation }) => organisation);
}

/** The next event of every return that is not closed has a higher version than this. */
export async function countEventsFrom(tx: Tx, version: number): Promise<void> {
  await tx.query(
    `UPDATE planned_return SET event_version = $1 WHERE return_id = ANY (ARRAY(
       SELECT return_id FROM planned_return WHERE state <> 'closed' AND event_version < $1 ORDER BY return_id FOR NO KEY UPDATE))`,
    [version],
  );
}
