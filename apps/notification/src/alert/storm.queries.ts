import type { Tx } from '@safeguard/persistence';
import { ACKNOWLEDGEMENT, acknowledgementValues, HEAD } from './alert.queries.js';
import type { Acknowledger, SettledGroup } from './alert.queries.js';
import { stateForSql } from './party.js';

export interface StormCount {
  readonly stormKey: string;
  readonly count: number;
  readonly groupId: string | null;
}

/**
 * Counts raised alerts by storm key. The count restarts for a key without alerts since `quietSince`. All callers lock the keys in the same
 * order.
 */
export function countRaised(
  tx: Tx,
  rows: readonly { readonly stormKey: string; readonly count: number }[],
  at: Date,
  quietSince: Date,
): Promise<StormCount[]> {
  return tx.query<StormCount[]>(
    `INSERT INTO storm AS s (storm_key, count, last_at)
     SELECT "stormKey", count, $2 FROM jsonb_to_recordset($1::jsonb) AS r ("stormKey" text, count int) ORDER BY 1
     ON CONFLICT (storm_key) DO UPDATE SET count = CASE WHEN s.last_at < $3 THEN excluded.count ELSE s.count + excluded.count END,
       group_id = CASE WHEN s.last_at < $3 THEN NULL ELSE s.group_id END, last_at = excluded.last_at
     RETURNING storm_key AS "stormKey", count, group_id AS "groupId"`,
    [JSON.stringify(rows), at, quietSince],
  );
}

/** Restarts the count of storm keys whose group was acknowledged or closed. */
export async function restartStormCounts(tx: Tx, rows: readonly { readonly stormKey: string; readonly count: number }[]): Promise<void> {
  if (rows.length === 0) return;
  await tx.query(
    `UPDATE storm s SET count = r.count, group_id = NULL FROM jsonb_to_recordset($1::jsonb) AS r ("stormKey" text, count int)
     WHERE s.storm_key = r."stormKey"`,
    [JSON.stringify(rows)],
  );
}

export interface GroupWrite {
  readonly groupId: string;
  readonly stormKey: string;
  /** The id of a member alert from which the group copies its code, severity and audience. */
  readonly like: string;
}

export async function insertGroups(tx: Tx, rows: readonly GroupWrite[], at: Date): Promise<void> {
  if (rows.length === 0) return;
  const values = JSON.stringify(rows);
  await tx.query(
    `WITH r AS (SELECT * FROM jsonb_to_recordset($1::jsonb) AS r ("groupId" uuid, "stormKey" text, "like" uuid)),
     written AS (
       INSERT INTO alert (alert_id, dedupe_key, code, severity, case_ref, country, reasons, audience, authority, raised_at, acknowledge_by, is_group, storm_key,
         escalations, escalated_to)
       SELECT r."groupId", 'storm:' || r."groupId", a.code, a.severity, NULL, a.country, '{}', a.audience, a.authority, $2, a.acknowledge_by, true, r."stormKey",
         a.escalations, a.escalated_to
       FROM r JOIN alert a ON a.alert_id = r."like")
     UPDATE storm s SET group_id = r."groupId" FROM r WHERE s.storm_key = r."stormKey"`,
    [values, at],
  );
  await tx.query(
    `INSERT INTO alert_audience (tag, raised_at, alert_id, severity)
     SELECT x.tag, $2, r."groupId", x.severity FROM jsonb_to_recordset($1::jsonb) AS r ("groupId" uuid, "like" uuid)
     JOIN alert_audience x ON x.alert_id = r."like"`,
    [values, at],
  );
}

export interface GroupVersion {
  readonly groupId: string;
  readonly version: number;
}

/**
 * Updates the groups that received new alerts and returns the groups that are still open. They remain locked, so that a user cannot
 * acknowledge members that they have not seen. A group's deadline is the earliest of its members' deadlines.
 */
export async function growGroups(
  tx: Tx,
  rows: readonly { readonly groupId: string; readonly acknowledgeBy: Date | null }[],
  newAlertIds: readonly string[],
): Promise<GroupVersion[]> {
  if (rows.length === 0) return [];
  return tx.query<GroupVersion[]>(
    `WITH r AS (SELECT * FROM jsonb_to_recordset($1::jsonb) AS r ("groupId" uuid, "acknowledgeBy" timestamptz)),
     locked AS (SELECT alert_id FROM alert WHERE alert_id IN (SELECT "groupId" FROM r) AND state = 'open' ORDER BY alert_id FOR UPDATE),
     grown AS (UPDATE alert g SET version = g.version + 1, parties = NULL, acknowledge_by = least(g.acknowledge_by, r."acknowledgeBy")
       FROM r JOIN locked ON locked.alert_id = r."groupId" WHERE g.alert_id = r."groupId"
       RETURNING g.alert_id AS "groupId", g.version),
     -- The members were written before the lock was taken, so others may have used the version they expected. They are found by id because
     -- groups are large.
     overtaken AS (UPDATE alert m SET joined_version = (SELECT version FROM grown WHERE "groupId" = m.group_id)
       WHERE m.alert_id = ANY ($2::uuid[]) AND m.joined_version <> (SELECT version FROM grown WHERE "groupId" = m.group_id))
     SELECT * FROM grown`,
    [JSON.stringify(rows), newAlertIds],
  );
}

/** Makes alerts standalone again if their group was acknowledged while they were being raised. */
export async function leaveGroups(
  tx: Tx,
  rows: readonly { readonly alertId: string; readonly acknowledgeBy: Date | null }[],
): Promise<void> {
  if (rows.length === 0) return;
  await tx.query(
    `UPDATE alert a SET group_id = NULL, acknowledge_by = r."acknowledgeBy"
     FROM jsonb_to_recordset($1::jsonb) AS r ("alertId" uuid, "acknowledgeBy" timestamptz) WHERE a.alert_id = r."alertId"`,
    [JSON.stringify(rows)],
  );
}

/**
 * Moves the open alerts of these storm keys raised after `since` into their group, which takes their earliest deadline. `newAlertIds` join
 * regardless of age, because only the group is announced for them.
 */
export async function joinGroups(
  tx: Tx,
  rows: readonly { readonly groupId: string; readonly stormKey: string }[],
  since: Date,
  newAlertIds: readonly string[],
): Promise<(GroupVersion & { readonly count: number })[]> {
  if (rows.length === 0) return [];
  const [joined] = await tx.query<[(GroupVersion & { readonly count: number })[], number]>(
    `WITH r AS (SELECT * FROM jsonb_to_recordset($1::jsonb) AS r ("groupId" uuid, "stormKey" text)),
     members AS (SELECT a.alert_id, r."groupId", a.acknowledge_by FROM r JOIN alert a ON a.storm_key = r."stormKey"
       WHERE a.group_id IS NULL AND NOT a.is_group AND a.state = 'open' AND (a.raised_at >= $2 OR a.alert_id = ANY ($3::uuid[]))
       ORDER BY a.dedupe_key FOR UPDATE OF a),
     moved AS (UPDATE alert a SET group_id = m."groupId", acknowledge_by = NULL, joined_version = g.version + 1
       FROM members m JOIN alert g ON g.alert_id = m."groupId" WHERE a.alert_id = m.alert_id),
     sums AS (SELECT "groupId", min(acknowledge_by) AS earliest, count(*)::int AS joined FROM members GROUP BY 1)
     UPDATE alert g SET version = g.version + 1, acknowledge_by = least(g.acknowledge_by, sums.earliest)
     FROM sums WHERE g.alert_id = sums."groupId"
     RETURNING g.alert_id AS "groupId", g.version, sums.joined AS count`,
    [JSON.stringify(rows), since, newAlertIds],
  );
  return joined;
}

/**
 * Acknowledges the members that a locked group had at the given version.
 * @returns whether no member is left open.
 */
export async function acknowledgeMembers(tx: Tx, group: GroupVersion, by: Acknowledger, at: Date): Promise<boolean> {
  const open = `group_id = $1 AND ${stateForSql('$5::text')} = 'open'`;
  const later = await tx.query<unknown[]>(
    `WITH taken AS (UPDATE alert a SET ${ACKNOWLEDGEMENT} WHERE ${open} AND joined_version <= $7)
     SELECT FROM alert a WHERE ${open} AND joined_version > $7 LIMIT 1`,
    [group.groupId, ...acknowledgementValues(by, at), group.version],
  );
  return later.length === 0;
}

const HAS_NO_OPEN_MEMBER = `g.is_group AND g.state = 'open' AND NOT EXISTS (SELECT FROM alert m WHERE m.group_id = g.alert_id AND m.state = 'open')`;

/**
 * Settles groups without an open member: they copy the last member's acknowledgement, or close if all members are closed. A null `among`
 * means all groups. Locked groups are skipped, because the lock holder may be waiting for a member. Skipped groups are checked again before
 * escalation.
 */
export async function settleGroups(tx: Tx, among: readonly string[] | null, at: Date): Promise<SettledGroup[]> {
  if (among?.length === 0) return [];
  const locked = await tx.query<{ id: string }[]>(
    `SELECT alert_id AS id FROM alert g WHERE ($1::uuid[] IS NULL OR alert_id = ANY ($1)) AND ${HAS_NO_OPEN_MEMBER} FOR UPDATE SKIP LOCKED`,
    [among],
  );
  if (locked.length === 0) return [];
  // Settles the groups in a separate statement, because only a new statement sees members that joined before the lock was acquired. A later
  // alert finds the group settled and keeps its own deadline.
  const [settled] = await tx.query<[SettledGroup[], number]>(
    `UPDATE alert g SET state = coalesce(l.state, 'closed'), closed_at = CASE WHEN l.state IS NULL THEN $2::timestamptz END, version = version + 1,
       acknowledged_at = l.acknowledged_at, acknowledged_by = l.acknowledged_by, acknowledged_organisation = l.acknowledged_organisation,
       -- The group is acknowledged for the parties that have acknowledged all its members.
       parties = CASE WHEN l.parties IS NOT NULL THEN ARRAY(SELECT p FROM unnest(l.parties) p
         WHERE NOT EXISTS (SELECT FROM alert m WHERE m.group_id = r.id AND m.state = 'acknowledged' AND p <> ALL (m.parties))) END
     FROM unnest($1::uuid[]) AS r (id) LEFT JOIN LATERAL (SELECT state, acknowledged_at, acknowledged_by, acknowledged_organisation, parties FROM alert
       WHERE group_id = r.id AND state = 'acknowledged' ORDER BY acknowledged_at DESC LIMIT 1) l ON true
     WHERE g.alert_id = r.id AND ${HAS_NO_OPEN_MEMBER} RETURNING ${HEAD}, authority, escalations`,
    [locked.map(({ id }) => id), at],
  );
  return settled;
}

/** Deletes the storm keys that have had no alert since `before`. */
export async function deleteOldStorms(tx: Tx, before: Date): Promise<void> {
  await tx.query('DELETE FROM storm WHERE last_at < $1', [before]);
}
