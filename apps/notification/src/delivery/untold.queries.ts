import type { Tx } from '@safeguard/persistence';
import type { AlertHead } from '../alert/alert-messages.js';
import { TOLD_IN_VAIN } from '../alert/audience.js';
import { lastHereOf } from '../presence/somebody-here.js';

const IN_VAIN = JSON.stringify(TOLD_IN_VAIN);

/**
 * SQL: delivery `d` has arrived or still may, and is not for those alone who cannot end alert `a` ($2): that they know helps nobody.
 * As in `reaches`, nobody reads what waits for a webhook that is switched off, or goes to somebody who was not here since $3.
 * What quiet hours or a digest hold back until the alert's time is over comes too late. Whose subscription is gone may have left.
 */
const TELLS = `d.state NOT IN ('failed', 'cancelled') AND (d.state = 'sent' OR NOT d.is_unheard)
  AND (d.attempts = 0 AND d.attempt_at > a.acknowledge_by) IS NOT TRUE
  AND (d.state = 'sent' OR NOT EXISTS (SELECT FROM webhook w WHERE w.webhook_id = d.webhook_id AND w.state = 'disabled'))
  AND NOT EXISTS (SELECT FROM subscription s JOIN account_presence p USING (user_id, organisation)
    WHERE s.subscription_id = d.subscription_id AND p.seen_on < $3::date)
  AND (d.subscription_id IS NOT NULL OR EXISTS (SELECT FROM jsonb_to_recordset(d.called_as) AS c (role text, organisation text)
    WHERE ${lastHereOf('c.organisation')} >= $3::date AND (($2::jsonb -> a.code) @> to_jsonb(c.role)) IS NOT TRUE))
  AND NOT EXISTS (SELECT FROM subscription s WHERE s.subscription_id = d.subscription_id AND ($2::jsonb -> a.code) @> to_jsonb(s.roles))`;

/** An alert that reached none of those who were to be told goes up at once, not when its time is over. */
export async function passOnUntold(tx: Tx, alertId: string, hereOn: string, at: Date): Promise<void> {
  await tx.query(
    `UPDATE alert a SET acknowledge_by = $4 WHERE alert_id = $1 AND state = 'open' AND acknowledge_by > $4
       AND NOT EXISTS (SELECT FROM delivery d WHERE d.occasion = 'raised:' || $1::text AND ${TELLS})`,
    [alertId, IN_VAIN, hereOn, at],
  );
}

/** The alert, if it is open and nothing that was written when it was raised or went up has arrived or still may. */
export function readUntold(tx: Tx, alertId: string, hereOn: string): Promise<AlertHead[]> {
  return tx.query<AlertHead[]>(
    `SELECT alert_id AS "alertId", version, code, severity, case_ref AS "caseRef", country, audience FROM alert a
     WHERE alert_id = $1 AND state = 'open' AND NOT EXISTS (SELECT FROM delivery d WHERE ${TELLS}
       AND d.occasion = ANY (ARRAY(SELECT concat_ws(':', 'escalated', a.alert_id, step) FROM generate_series(1, a.escalations) step
                                   UNION ALL SELECT 'raised:' || a.alert_id)))`,
    [alertId, IN_VAIN, hereOn],
  );
}

/** Nobody counts on it any more, nor, of a digest, on what was collected for it of these alerts. */
export async function markUnheard(tx: Tx, deliveryId: string, alertIds: readonly string[]): Promise<void> {
  await tx.query(
    `WITH own AS (UPDATE delivery SET is_unheard = true WHERE delivery_id = $1 RETURNING recipient)
     UPDATE delivery SET is_unheard = true WHERE recipient = (SELECT recipient FROM own) AND occasion = ANY ($2) AND state = 'digested'`,
    [deliveryId, alertIds.map((alertId) => `raised:${alertId}`)],
  );
}
