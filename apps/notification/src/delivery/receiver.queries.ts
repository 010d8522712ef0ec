import type { Tx } from '@safeguard/persistence';

export interface FailingReceiver {
  readonly failures: number;
  readonly failingSince: Date;
}

/** Counts a failure. Of concurrent attempts only the first counts, and the others return undefined. */
export async function countFailure(tx: Tx, lane: string, begunAt: Date, at: Date): Promise<FailingReceiver | undefined> {
  const [row] = await tx.query<FailingReceiver[]>(
    `INSERT INTO receiver AS r (lane, failures, failing_since, blocked_until) VALUES ($1, 1, $3, $3::timestamptz + interval '1 second')
     ON CONFLICT (lane) DO UPDATE SET failures = r.failures + 1, failing_since = coalesce(r.failing_since, excluded.failing_since),
       blocked_until = excluded.blocked_until
       WHERE r.blocked_until IS NULL OR r.blocked_until <= $2
     RETURNING failures, failing_since AS "failingSince"`,
    [lane, begunAt, at],
  );
  return row;
}

/** Blocks a receiver until `until`. If that is null, the block lasts until the receiver is enabled again. */
export async function blockReceiver(tx: Tx, lane: string, until: Date | null): Promise<void> {
  await tx.query(`UPDATE receiver SET blocked_until = coalesce($2::timestamptz, 'infinity') WHERE lane = $1`, [lane, until]);
}

/** Unblocks receivers whose temporary block ends after `beyond`. */
export async function unblockReceivers(tx: Tx, beyond: Date, at: Date): Promise<void> {
  await tx.query(
    `UPDATE receiver SET blocked_until = $2, failing_since = least(failing_since, $2) WHERE lane = ANY (ARRAY(
       SELECT lane FROM receiver WHERE blocked_until > $1 AND isfinite(blocked_until) FOR UPDATE SKIP LOCKED))`,
    [beyond, at],
  );
}

/** Ends a receiver's failure state. Returns when it started failing, or undefined if it was not failing. */
export async function endFailure(tx: Tx, lane: string): Promise<Date | undefined> {
  const [rows] = await tx.query<[{ since: Date }[], number]>(
    `WITH failing AS (SELECT lane, failing_since FROM receiver WHERE lane = $1 AND failures > 0 FOR UPDATE)
     UPDATE receiver r SET failures = 0, failing_since = NULL, blocked_until = NULL FROM failing
     WHERE r.lane = failing.lane RETURNING failing.failing_since AS since`,
    [lane],
  );
  return rows[0]?.since;
}

interface ListedReceiver {
  readonly receiver: string;
  readonly failures: number;
  readonly failingSince: Date | null;
  readonly lastFailure: string | null;
}

/** Lists failing receivers, each with the failure of its last due delivery. The query reads all their pending deliveries. */
export function failingReceivers(tx: Tx): Promise<ListedReceiver[]> {
  return tx.query(
    `SELECT lane AS receiver, failures, failing_since AS "failingSince",
       (SELECT last_failure FROM delivery d WHERE d.lane = r.lane AND state = 'pending' AND last_failure IS NOT NULL
         ORDER BY attempt_at DESC LIMIT 1) AS "lastFailure"
     FROM receiver r WHERE failures > 0 ORDER BY failing_since, lane LIMIT 100`,
  );
}
