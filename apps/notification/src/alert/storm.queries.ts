import type { Tx } from '@safeguard/persistence';
import { HEAD } from './alert.queries.js';
import type { SettledGroup } from './alert.queries.js';

export interface StormCount {
  readonly stormKey: string;
  readonly count: number;
  readonly groupId: string | null;
}

/** Counts what is raised by kind; a kind that was quiet since `quietSince` begins anew. One order of keys for all. */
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

/** After its group was taken on, a kind counts from the beginning. */
export async function beginAnew(tx: Tx, rows: readonly { readonly stormKey: string; readonly count: number }[]): Promise<void> {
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
  /** One of the alerts it stands for: what it says, it says too. */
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

export interface Grown {
  readonly groupId: string;
  readonly version: number;
}

/**
 * Alerts were raised for these groups: answers with those that are still open, locked so that nobody acknowledges what they have not
 * seen. The deadline of a group is the earliest of those it stands for.
 */
export async function growGroups(
  tx: Tx,
  rows: readonly { readonly groupId: string; readonly acknowledgeBy: Date | null }[],
  news: readonly string[],
): Promise<Grown[]> {
  if (rows.length === 0) return [];
  return tx.query<Grown[]>(
    `WITH r AS (SELECT * FROM jsonb_to_recordset($1::jsonb) AS r ("groupId" uuid, "acknowledgeBy" timestamptz)),
     locked AS (SELECT alert_id FROM alert WHERE alert_id IN (SELECT "groupId" FROM r) AND state = 'open' ORDER BY alert_id FOR UPDATE),
     grown AS (UPDATE alert g SET version = g.version + 1, acknowledge_by = least(g.acknowledge_by, r."acknowledgeBy")
       FROM r JOIN locked ON locked.alert_id = r."groupId" WHERE g.alert_id = r."groupId"
       RETURNING g.alert_id AS "groupId", g.version),
     -- They were written before the lock was had: the version that they expected may have gone to others. Found by id, as groups are large.
     overtaken AS (UPDATE alert m SET joined_version = (SELECT version FROM grown WHERE "groupId" = m.group_id)
       WHERE m.alert_id = ANY ($2::uuid[]) AND m.joined_version <> (SELECT version FROM grown WHERE "groupId" = m.group_id))
     SELECT * FROM grown`,
    [JSON.stringify(rows), news],
  );
}

/** Their group was taken on while they were raised: they are news, each by itself. */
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
 * Open alerts of these kinds since then belong to their group from now on; its deadline is the earliest of theirs. So do `news`, however
 * old: only the group is told for them.
 */
export async function joinGroups(
  tx: Tx,
  rows: readonly { readonly groupId: string; readonly stormKey: string }[],
  since: Date,
  news: readonly string[],
): Promise<(Grown & { readonly count: number })[]> {
  if (rows.length === 0) return [];
  const [joined] = await tx.query<[(Grown & { readonly count: number })[], number]>(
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
    [JSON.stringify(rows), since, news],
  );
  return joined;
}

/** Takes on what a locked group stood for in that version. @returns whether none of its members is left open. */
export async function acknowledgeMembers(
  tx: Tx,
  group: Grown,
  by: { readonly userId: string; readonly organisation: string },
  at: Date,
): Promise<boolean> {
  const later = await tx.query<unknown[]>(
    `WITH taken AS (UPDATE alert SET state = 'acknowledged', acknowledged_at = $3, acknowledged_by = $4, acknowledged_organisation = $5,
       version = version + 1 WHERE group_id = $1 AND state = 'open' AND joined_version <= $2)
     SELECT FROM alert WHERE group_id = $1 AND state = 'open' AND joined_version > $2 LIMIT 1`,
    [group.groupId, group.version, at, by.userId, by.organisation],
  );
  return later.length === 0;
}

const WAITS_FOR_NOTHING = `g.is_group AND g.state = 'open' AND NOT EXISTS (SELECT FROM alert m WHERE m.group_id = g.alert_id AND m.state = 'open')`;

/**
 * A group without an open member is taken on as the last of them was, or closed where all are. `among` null: any. It waits for no lock,
 * as whoever holds that may wait for a member; what is missed so is asked again before it goes up.
 */
export async function settleGroups(tx: Tx, among: readonly string[] | null, at: Date): Promise<SettledGroup[]> {
  if (among?.length === 0) return [];
  const locked = await tx.query<{ id: string }[]>(
    `SELECT alert_id AS id FROM alert g WHERE ($1::uuid[] IS NULL OR alert_id = ANY ($1)) AND ${WAITS_FOR_NOTHING} FOR UPDATE SKIP LOCKED`,
    [among],
  );
  if (locked.length === 0) return [];
  // Only a statement of its own sees who joined before the lock was had. Who comes later finds it over, and keeps their own deadline.
  const [settled] = await tx.query<[SettledGroup[], number]>(
    `UPDATE alert g SET state = coalesce(l.state, 'closed'), closed_at = CASE WHEN l.state IS NULL THEN $2::timestamptz END, version = version + 1,
       acknowledged_at = l.acknowledged_at, acknowledged_by = l.acknowledged_by, acknowledged_organisation = l.acknowledged_organisation
     FROM unnest($1::uuid[]) AS r (id) LEFT JOIN LATERAL (SELECT state, acknowledged_at, acknowledged_by, acknowledged_organisation FROM alert
       WHERE group_id = r.id AND state = 'acknowledged' ORDER BY acknowledged_at DESC LIMIT 1) l ON true
     WHERE g.alert_id = r.id AND ${WAITS_FOR_NOTHING} RETURNING ${HEAD}, authority, escalations`,
    [locked.map(({ id }) => id), at],
  );
  return settled;
}

/** Kinds that nothing is raised of any more. */
export async function forgetStorms(tx: Tx, before: Date): Promise<void> {
  await tx.query('DELETE FROM storm WHERE last_at < $1', [before]);
}
