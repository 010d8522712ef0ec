import type { AlertCode, ReturnInvited } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Addressee, AudienceEntry } from '../routing/audience.js';
import { COLUMNS } from './alert.queries.js';
import type { AlertRow } from './alert.queries.js';

/**
 * Stores who is invited to each case, ignoring a message that is older than the stored one. The row is kept until erasure, because an alert
 * can arrive arbitrarily late.
 */
export async function storeInvited(tx: Tx, messages: readonly ReturnInvited[], now: Date): Promise<void> {
  await tx.query(
    `INSERT INTO invited_now AS n (case_ref, invited, said_at, recorded_at)
     SELECT DISTINCT ON ("caseRef") "caseRef", invited, at, $2 FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, invited jsonb, at timestamptz)
     ORDER BY "caseRef", at DESC
     ON CONFLICT (case_ref) DO UPDATE SET invited = excluded.invited, said_at = excluded.said_at, recorded_at = excluded.recorded_at
       WHERE n.said_at <= excluded.said_at`,
    [JSON.stringify(messages), now],
  );
}

/**
 * The roles that receive alerts by invitation, with the alert codes that they receive.
 * `named`: the service that raises the alert names the invited users, so only a later invitation message changes them.
 * `reason`: limits the entry to alerts that have this reason.
 */
export type InvitationAlertRules = readonly {
  readonly role: string;
  readonly code: AlertCode;
  readonly named: boolean;
  readonly reason?: string;
}[];

/**
 * Removes users who are no longer invited from the alerts of cases whose invitations changed after `since`. They also lose any group that
 * contains such an alert, and see its other members individually. Returns the ids of the changed alerts.
 */
export async function narrowAlerts(tx: Tx, rules: InvitationAlertRules, since: Date): Promise<string[]> {
  const [narrowed] = await tx.query<[{ id: string }[], number]>(
    `WITH former AS MATERIALIZED (
       SELECT a.alert_id, a.group_id, x.tag FROM invited_now n JOIN alert a ON a.case_ref = n.case_ref
       JOIN jsonb_to_recordset($1::jsonb) AS f (role text, code text, named boolean) ON f.code = a.code AND (a.raised_at <= n.said_at OR NOT f.named)
       JOIN alert_audience x ON x.alert_id = a.alert_id AND x.tag LIKE f.role || '@%' AND (f.named OR x.tag ~ '@[0-9a-f]{16}$')
       WHERE n.recorded_at >= $2 AND NOT EXISTS (
         SELECT FROM jsonb_to_recordset(n.invited) AS i (role text, account text) WHERE x.tag = i.role || '@' || i.account)),
     theirs AS (SELECT alert_id, tag FROM former UNION SELECT group_id, tag FROM former WHERE group_id IS NOT NULL),
     locked AS MATERIALIZED (SELECT alert_id FROM alert WHERE alert_id IN (SELECT alert_id FROM theirs) ORDER BY dedupe_key FOR UPDATE),
     taken AS (SELECT alert_id, array_agg(tag) AS tags FROM theirs JOIN locked USING (alert_id) GROUP BY 1),
     unseen AS (DELETE FROM alert_audience x USING taken t WHERE x.alert_id = t.alert_id AND x.tag = ANY (t.tags))
     -- The storm key is cleared, so that the alert cannot join a group that still has the former audience.
     UPDATE alert a SET storm_key = CASE WHEN a.is_group THEN a.storm_key END, audience = (
         SELECT coalesce(jsonb_agg(e.entry ORDER BY e.place), '[]') FROM jsonb_array_elements(a.audience) WITH ORDINALITY AS e (entry, place)
         WHERE concat_ws('@', e.entry ->> 'role', e.entry ->> 'organisation', e.entry ->> 'account') <> ALL (t.tags))
     FROM taken t WHERE a.alert_id = t.alert_id RETURNING a.alert_id AS id`,
    [JSON.stringify(rules), since],
  );
  return narrowed.map(({ id }) => id);
}

/**
 * Returns the unsent subscriber deliveries created when these alerts were raised or escalated, each with its alert's current audience tags.
 */
export function unsentDeliveriesOf(tx: Tx, alertIds: readonly string[]): Promise<(Addressee & { deliveryId: string; tags: string[] })[]> {
  return tx.query(
    `SELECT d.delivery_id AS "deliveryId", s.user_id AS "userId", s.organisation, s.roles,
            ARRAY(SELECT x.tag FROM alert_audience x WHERE x.alert_id = a.alert_id) AS tags
       FROM alert a CROSS JOIN generate_series(0, a.escalations) AS e (step)
       JOIN delivery d ON d.occasion = CASE e.step WHEN 0 THEN 'raised:' || a.alert_id ELSE concat_ws(':', 'escalated', a.alert_id, e.step) END
       JOIN subscription s USING (subscription_id)
      WHERE a.alert_id = ANY ($1) AND d.state IN ('pending', 'collected')`,
    [alertIds],
  );
}

/** Deletes rather than cancels the deliveries, so that a user who is invited again is notified again. */
export async function deleteUnsentDeliveries(tx: Tx, deliveryIds: readonly string[]): Promise<void> {
  await tx.query(`DELETE FROM delivery WHERE delivery_id = ANY ($1) AND state IN ('pending', 'collected')`, [deliveryIds]);
}

/** An alert with the entries that were just added to its audience. */
export type WidenedAlert = AlertRow & { readonly authority: string | null; readonly newcomers: readonly AudienceEntry[] };

/**
 * Adds invited users to the earlier, unclosed alerts for their role, in cases whose invitations changed after `since`. `most` limits the
 * audience entries that messages about an alert carry. Users beyond that limit see the alert only in lists.
 */
export async function widenAlerts(tx: Tx, rules: InvitationAlertRules, since: Date, most: number): Promise<WidenedAlert[]> {
  const added = await tx.query<{ alertId: string; newcomers: AudienceEntry[] }[]>(
    `WITH missing AS MATERIALIZED (
       SELECT a.alert_id, a.raised_at, a.severity, i.role, i.account, i.role || '@' || i.account AS tag
       FROM invited_now n CROSS JOIN LATERAL jsonb_to_recordset(n.invited) AS i (role text, account text)
       JOIN jsonb_to_recordset($1::jsonb) AS f (role text, code text, named boolean, reason text) ON f.role = i.role
       JOIN alert a ON a.case_ref = n.case_ref AND a.code = f.code AND a.state <> 'closed' AND (a.raised_at <= n.said_at OR NOT f.named)
         AND (f.reason IS NULL OR f.reason = ANY (a.reasons))
       WHERE n.recorded_at >= $2
         AND NOT EXISTS (SELECT FROM alert_audience x WHERE x.alert_id = a.alert_id AND x.tag = i.role || '@' || i.account)),
     -- Locks the alerts in the order used for closing them, before inserting audience rows can lock them in another order.
     locked AS MATERIALIZED (
       SELECT alert_id FROM alert WHERE alert_id IN (SELECT alert_id FROM missing) AND state <> 'closed' ORDER BY dedupe_key FOR UPDATE),
     added AS (
       INSERT INTO alert_audience (tag, raised_at, alert_id, severity)
       SELECT tag, raised_at, alert_id, severity FROM missing JOIN locked USING (alert_id) ORDER BY 1, 2, 3
       ON CONFLICT DO NOTHING RETURNING alert_id, tag)
     SELECT alert_id AS "alertId", jsonb_agg(jsonb_build_object('role', role, 'account', account)) AS newcomers
     FROM added JOIN missing USING (alert_id, tag) GROUP BY 1`,
    [JSON.stringify(rules), since],
  );
  if (added.length === 0) return [];
  const [widened] = await tx.query<[WidenedAlert[], number]>(
    `UPDATE alert a SET version = a.version + 1,
       audience = CASE WHEN jsonb_array_length(a.audience || r.newcomers) > $2 THEN a.audience ELSE a.audience || r.newcomers END
     FROM jsonb_to_recordset($1::jsonb) AS r ("alertId" uuid, newcomers jsonb) WHERE a.alert_id = r."alertId" RETURNING ${COLUMNS}, a.authority, r.newcomers`,
    [JSON.stringify(added), most],
  );
  return widened;
}
