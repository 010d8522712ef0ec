import type { AlertCode, ReturnInvited } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Addressee, AudienceEntry } from './audience.js';
import { COLUMNS } from './alert.queries.js';
import type { AlertRow } from './alert.queries.js';

/** What was said earlier and comes later changes nothing. Kept until the person is erased: an alert may come however late. */
export async function noteInvited(tx: Tx, messages: readonly ReturnInvited[], now: Date): Promise<void> {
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
 * Roles that are told by invitation, with the alerts that are for them because of it. `named`: whoever raises the alert says who is
 * invited, so only a later word changes that. `reason`: of that code, only alerts that have it.
 */
export type ForInvited = readonly { readonly role: string; readonly code: AlertCode; readonly named: boolean; readonly reason?: string }[];

/**
 * Takes what was raised while somebody was invited from them when they are no more, for cases of which that was said since then. A group
 * that stands for such an alert is theirs no longer either: of the others in it they see each by itself. Answers which alerts these were.
 */
export async function narrowAlerts(tx: Tx, forInvited: ForInvited, since: Date): Promise<string[]> {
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
     -- Of another kind from now on than those that are still for them: no group of theirs takes it in.
     UPDATE alert a SET storm_key = CASE WHEN a.is_group THEN a.storm_key END, audience = (
         SELECT coalesce(jsonb_agg(e.entry ORDER BY e.place), '[]') FROM jsonb_array_elements(a.audience) WITH ORDINALITY AS e (entry, place)
         WHERE concat_ws('@', e.entry ->> 'role', e.entry ->> 'organisation', e.entry ->> 'account') <> ALL (t.tags))
     FROM taken t WHERE a.alert_id = t.alert_id RETURNING a.alert_id AS id`,
    [JSON.stringify(forInvited), since],
  );
  return narrowed.map(({ id }) => id);
}

/** What was written to subscribers when these alerts were raised or went up and has not left yet, each with whom its alert is for now. */
export function unsentOf(tx: Tx, alertIds: readonly string[]): Promise<(Addressee & { deliveryId: string; tags: string[] })[]> {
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

/** Deleted and not cancelled: whoever is let in again is told again. */
export async function dropUnsent(tx: Tx, deliveryIds: readonly string[]): Promise<void> {
  await tx.query(`DELETE FROM delivery WHERE delivery_id = ANY ($1) AND state IN ('pending', 'collected')`, [deliveryIds]);
}

/** An alert with those for whom it is too from now on. */
export type WidenedAlert = AlertRow & { readonly authority: string | null; readonly newcomers: readonly AudienceEntry[] };

/**
 * Makes those who are invited an audience of what was raised before they came, is for their role and is not closed, for cases of which that
 * was said since then. `most`: entries that the messages about an alert carry; whoever is beyond them sees it in lists only.
 */
export async function widenAlerts(tx: Tx, forInvited: ForInvited, since: Date, most: number): Promise<WidenedAlert[]> {
  const added = await tx.query<{ alertId: string; newcomers: AudienceEntry[] }[]>(
    `WITH missing AS MATERIALIZED (
       SELECT a.alert_id, a.raised_at, a.severity, i.role, i.account, i.role || '@' || i.account AS tag
       FROM invited_now n CROSS JOIN LATERAL jsonb_to_recordset(n.invited) AS i (role text, account text)
       JOIN jsonb_to_recordset($1::jsonb) AS f (role text, code text, named boolean, reason text) ON f.role = i.role
       JOIN alert a ON a.case_ref = n.case_ref AND a.code = f.code AND a.state <> 'closed' AND (a.raised_at <= n.said_at OR NOT f.named)
         AND (f.reason IS NULL OR f.reason = ANY (a.reasons))
       WHERE n.recorded_at >= $2
         AND NOT EXISTS (SELECT FROM alert_audience x WHERE x.alert_id = a.alert_id AND x.tag = i.role || '@' || i.account)),
     -- In the order of everybody who closes alerts, and before a new row of their audience locks them in another.
     locked AS MATERIALIZED (
       SELECT alert_id FROM alert WHERE alert_id IN (SELECT alert_id FROM missing) AND state <> 'closed' ORDER BY dedupe_key FOR UPDATE),
     added AS (
       INSERT INTO alert_audience (tag, raised_at, alert_id, severity)
       SELECT tag, raised_at, alert_id, severity FROM missing JOIN locked USING (alert_id) ORDER BY 1, 2, 3
       ON CONFLICT DO NOTHING RETURNING alert_id, tag)
     SELECT alert_id AS "alertId", jsonb_agg(jsonb_build_object('role', role, 'account', account)) AS newcomers
     FROM added JOIN missing USING (alert_id, tag) GROUP BY 1`,
    [JSON.stringify(forInvited), since],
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
