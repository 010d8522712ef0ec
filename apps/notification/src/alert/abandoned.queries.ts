import type { Tx } from '@safeguard/persistence';
import { IS_IN_HAND } from './lasting.js';
import { AS_LEFT } from './hand-over.queries.js';
import type { LeftAlert } from './hand-over.queries.js';

/** Most reports of danger are never closed: without a bound, every leave would bring back the alarms of years. */
export const IN_HAND_DAYS = 35;

/** Closes lasting alarms that somebody took on in their last weeks here: not seen since `hereOn`, removed, or of another organisation now. */
export async function closeAbandoned(tx: Tx, hereOn: string, now: Date, limit: number): Promise<LeftAlert[]> {
  const [closed] = await tx.query<[LeftAlert[], number]>(
    `WITH locked AS (SELECT a.alert_id FROM alert a JOIN account_presence p ON p.user_id = a.acknowledged_by
       WHERE ${IS_IN_HAND} AND a.case_ref IS NOT NULL AND a.acknowledged_at >= least(p.seen_on, $2::timestamptz::date) - $3::int
         AND (p.seen_on < $1::date OR a.acknowledged_at <= p.removed_at OR p.organisation <> a.acknowledged_organisation)
       ORDER BY a.dedupe_key LIMIT $4 FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $2, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${AS_LEFT}, a.authority`,
    [hereOn, now, IN_HAND_DAYS, limit],
  );
  return closed;
}
