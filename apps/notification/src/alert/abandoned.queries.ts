import type { Tx } from '@safeguard/persistence';
import { IS_ACKNOWLEDGED_AND_LASTING } from './lasting.js';
import { REPLACED_ALERT_COLUMNS } from './hand-over.queries.js';
import type { ReplacedAlert } from './hand-over.queries.js';

/**
 * The age limit for alerts that are raised again when the user who acknowledged them leaves. Most danger reports are never closed, so
 * without it every departing user would bring back years of alerts.
 */
export const ABANDONED_ALERT_DAYS = 35;

/**
 * Closes the lasting alerts that a user acknowledged in their last weeks before leaving. A user has left if not seen since `activeSince`,
 * removed, or now in another organisation.
 */
export async function closeAbandoned(tx: Tx, activeSince: string, now: Date, limit: number): Promise<ReplacedAlert[]> {
  const [closed] = await tx.query<[ReplacedAlert[], number]>(
    `WITH locked AS (SELECT a.alert_id FROM alert a JOIN account_presence p ON p.user_id = a.acknowledged_by
       WHERE ${IS_ACKNOWLEDGED_AND_LASTING} AND a.case_ref IS NOT NULL AND a.acknowledged_at >= least(p.seen_on, $2::timestamptz::date) - $3::int
         AND (p.seen_on < $1::date OR a.acknowledged_at <= p.removed_at OR p.organisation <> a.acknowledged_organisation)
       ORDER BY a.dedupe_key LIMIT $4 FOR UPDATE OF a)
     UPDATE alert a SET state = 'closed', closed_at = $2, version = a.version + 1 FROM locked l WHERE a.alert_id = l.alert_id
     RETURNING ${REPLACED_ALERT_COLUMNS}, a.authority`,
    [activeSince, now, ABANDONED_ALERT_DAYS, limit],
  );
  return closed;
}
