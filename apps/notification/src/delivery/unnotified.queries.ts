import type { Tx } from '@safeguard/persistence';
import type { AlertHead } from '../routing/alert-messages.js';
import { ROLES_THAT_CANNOT_ACT } from '../routing/audience.js';
import { lastSignInSql } from '../routing/presence/presence-sql.js';

const INEFFECTIVE_ROLES_JSON = JSON.stringify(ROLES_THAT_CANNOT_ACT);

/**
 * An SQL condition: delivery `d` has arrived or still may, and counts as a notification of alert `a`. It does not count if it is only for
 * roles that cannot resolve the alert ($2). Nor does it count for a disabled webhook, a user last seen before $3 (see `reaches`), or a user
 * whose subscription is gone, who may have left. A delivery held by quiet hours or a digest beyond the alert's deadline does not count
 * because it is too late.
 */
const COUNTS_AS_NOTIFICATION = `d.state NOT IN ('failed', 'cancelled') AND (d.state = 'sent' OR NOT d.is_unheard)
  AND (d.attempts = 0 AND d.attempt_at > a.acknowledge_by) IS NOT TRUE
  AND (d.state = 'sent' OR NOT EXISTS (SELECT FROM webhook w WHERE w.webhook_id = d.webhook_id AND w.state = 'disabled'))
  AND NOT EXISTS (SELECT FROM subscription s JOIN account_presence p USING (user_id, organisation)
    WHERE s.subscription_id = d.subscription_id AND p.seen_on < $3::date)
  AND (d.subscription_id IS NOT NULL OR EXISTS (SELECT FROM jsonb_to_recordset(d.called_as) AS c (role text, organisation text)
    WHERE ${lastSignInSql('c.organisation')} >= $3::date AND (($2::jsonb -> a.code) @> to_jsonb(c.role)) IS NOT TRUE))
  AND NOT EXISTS (SELECT FROM subscription s WHERE s.subscription_id = d.subscription_id AND ($2::jsonb -> a.code) @> to_jsonb(s.roles))`;

/** Escalates an alert at once, before its deadline, if it reached none of its recipients. */
export async function escalateIfUnnotified(tx: Tx, alertId: string, activeSince: string, at: Date): Promise<void> {
  await tx.query(
    `UPDATE alert a SET acknowledge_by = $4, early_escalation = escalations + 1
     WHERE alert_id = $1 AND state = 'open' AND acknowledge_by > $4
       AND NOT EXISTS (SELECT FROM delivery d WHERE d.occasion = 'raised:' || $1::text AND ${COUNTS_AS_NOTIFICATION})`,
    [alertId, INEFFECTIVE_ROLES_JSON, activeSince, at],
  );
}

/** Returns the alert if it is open and none of its deliveries, original or escalated, has arrived or can still arrive. */
export function readUnnotifiedAlert(tx: Tx, alertId: string, activeSince: string): Promise<AlertHead[]> {
  return tx.query<AlertHead[]>(
    `SELECT alert_id AS "alertId", version, code, severity, case_ref AS "caseRef", country, audience FROM alert a
     WHERE alert_id = $1 AND state = 'open' AND NOT EXISTS (SELECT FROM delivery d WHERE ${COUNTS_AS_NOTIFICATION}
       AND d.occasion = ANY (ARRAY(SELECT concat_ws(':', 'escalated', a.alert_id, step) FROM generate_series(1, a.escalations) step
                                   UNION ALL SELECT 'raised:' || a.alert_id)))`,
    [alertId, INEFFECTIVE_ROLES_JSON, activeSince],
  );
}

/** Marks a delivery as presumed undelivered. For a digest, it also marks the collected deliveries of these alerts. */
export async function markPresumedUndelivered(tx: Tx, deliveryId: string, alertIds: readonly string[]): Promise<void> {
  await tx.query(
    `WITH own AS (UPDATE delivery SET is_unheard = true WHERE delivery_id = $1 RETURNING recipient)
     UPDATE delivery SET is_unheard = true WHERE recipient = (SELECT recipient FROM own) AND occasion = ANY ($2) AND state = 'digested'`,
    [deliveryId, alertIds.map((alertId) => `raised:${alertId}`)],
  );
}
