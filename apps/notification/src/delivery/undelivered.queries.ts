import type { Tx } from '@safeguard/persistence';

interface Undelivered {
  readonly channel: string;
  readonly count: number;
  readonly ageSeconds: number;
}

/** One row per channel. Messages held for quiet hours or a digest do not count. */
export function undeliveredIn(tx: Tx, channels: readonly string[], at: Date): Promise<Undelivered[]> {
  return tx.query<Undelivered[]>(
    `SELECT channel, coalesce(count, 0) AS count, coalesce(extract(epoch FROM $2::timestamptz - since), 0)::float8 AS "ageSeconds"
     FROM unnest($1::text[]) AS channel LEFT JOIN (
       SELECT channel, count(*)::int AS count, min(CASE WHEN attempts = 0 THEN attempt_at ELSE created_at END) AS since
       FROM delivery WHERE state = 'pending' AND (attempts > 0 OR attempt_at <= $2) GROUP BY channel) waiting USING (channel)`,
    [channels, at],
  );
}
