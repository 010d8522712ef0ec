import type { Tx } from '@safeguard/persistence';

/** Unacknowledged alerts past their deadline. An escalation sets a new deadline, so escalated ones count too. A group counts once. */
export function overdueAlerts(tx: Tx, at: Date): Promise<{ readonly severity: string; readonly count: number }[]> {
  return tx.query(
    `SELECT severity, count(*)::int AS count FROM alert
     WHERE state = 'open' AND acknowledge_by IS NOT NULL AND (escalations > 0 OR acknowledge_by <= $1) GROUP BY severity`,
    [at],
  );
}
