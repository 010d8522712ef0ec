import { changeOne } from '@safeguard/persistence';
import type { FollowedCase } from '../follow-up/followed-case.js';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { HandedOver, Led } from '../support-request/case-effects.js';
import { IS_LET_GO, MUST_LET_GO } from '../support-request/partner-exclusion.js';
import { BY_LIAISON } from '../support-request/support-case.js';

export interface ArrivalRow {
  readonly caseRef: string;
  readonly version: number;
  readonly authority: string;
  readonly country: string | null;
  readonly partnerId: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
  readonly departedAt: Date;
  readonly scheduledArrivalAt: Date | null;
  readonly outside: boolean;
  readonly moreFollowUps: boolean;
  readonly monitoringDeclined: boolean;
  readonly state: 'expected' | 'missed' | 'not-met' | 'confirmed' | 'called-off';
  readonly warned: number;
  readonly reportedAt: Date | null;
  readonly handoverRefusedAt: Date | null;
  readonly notMetAt: Date | null;
  readonly arrivedAt: Date | null;
}

const COLUMNS = `case_ref AS "caseRef", version, authority, country, partner_id AS "partnerId", organisation, by_liaison AS "byLiaison",
  departed_at AS "departedAt", scheduled_arrival_at AS "scheduledArrivalAt", more_follow_ups AS "moreFollowUps",
  monitoring_declined AS "monitoringDeclined", outside, state, warned, reported_at AS "reportedAt",
  handover_refused_at AS "handoverRefusedAt", not_met_at AS "notMetAt", arrived_at AS "arrivedAt"`;

export interface Expected extends FollowedCase {
  readonly departedAt: string;
  readonly scheduledArrivalAt: string | null;
  readonly outside: boolean;
  readonly moreFollowUps: boolean;
  readonly dueAt: Date;
}

export type ArrivalBefore = ArrivalRow & { readonly arrivedAt: Date | null };

/** What was on record before these departures; locked in one order. */
export function arrivalsBefore(tx: Tx, caseRefs: readonly string[]): Promise<ArrivalBefore[]> {
  return tx.query(`SELECT ${COLUMNS}, arrived_at AS "arrivedAt" FROM arrival WHERE case_ref = ANY ($1) ORDER BY case_ref FOR UPDATE`, [
    caseRefs,
  ]);
}

/** Somebody is on the way, and awaited anew. */
export async function expectArrivals(tx: Tx, rows: readonly Expected[]): Promise<void> {
  if (rows.length === 0) return;
  await tx.query(
    `INSERT INTO arrival AS a (case_ref, authority, country, partner_id, organisation, by_liaison, departed_at, scheduled_arrival_at,
       outside, more_follow_ups, monitoring_declined, state, due_at)
     SELECT "caseRef", authority, country, "partnerId", organisation, ${BY_LIAISON}, "departedAt", "scheduledArrivalAt", outside,
       "moreFollowUps", false, 'expected', "dueAt"
     FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text, country text, "partnerId" uuid, organisation text,
       "departedAt" timestamptz, "scheduledArrivalAt" timestamptz, outside boolean, "moreFollowUps" boolean,
       "dueAt" timestamptz)
     ON CONFLICT (case_ref) DO UPDATE SET authority = excluded.authority, country = excluded.country, partner_id = excluded.partner_id,
       organisation = excluded.organisation, by_liaison = excluded.by_liaison, departed_at = excluded.departed_at,
       scheduled_arrival_at = excluded.scheduled_arrival_at, outside = excluded.outside, more_follow_ups = excluded.more_follow_ups,
       state = 'expected', due_at = excluded.due_at, warned = 0,
       condition = NULL, arrived_at = NULL, recorded_by = NULL, recorded_for = NULL, reported_at = NULL`,
    [JSON.stringify(rows)],
  );
}

/** The journey was another than was known when the person was reported as not met: the report stands, the last alarm counts from the new hour. */
export async function keepNotMet(tx: Tx, rows: readonly (Expected & { readonly reportedAt?: Date })[]): Promise<void> {
  if (rows.length === 0) return;
  await tx.query(
    `UPDATE arrival a SET authority = r.authority, country = r.country, departed_at = r."departedAt", outside = r.outside,
       scheduled_arrival_at = r."scheduledArrivalAt", more_follow_ups = r."moreFollowUps", due_at = r."dueAt", warned = 1,
       state = 'not-met', reported_at = coalesce(r."reportedAt", a.reported_at)
     FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text, country text, "departedAt" timestamptz, outside boolean,
       "scheduledArrivalAt" timestamptz, "moreFollowUps" boolean, "dueAt" timestamptz, "reportedAt" timestamptz)
     WHERE a.case_ref = r."caseRef"`,
    [JSON.stringify(rows)],
  );
}

/** The person turned back or never left: nobody is awaited. Answers those that had been warned of. */
export async function callOffArrivals(tx: Tx, caseRefs: readonly string[]): Promise<{ caseRef: string }[]> {
  if (caseRefs.length === 0) return [];
  const [rows] = await tx.query<[{ caseRef: string; warned: number }[], number]>(
    `UPDATE arrival SET state = 'called-off', due_at = NULL WHERE case_ref = ANY ($1) AND state IN ('expected', 'missed', 'not-met')
     RETURNING case_ref AS "caseRef", warned`,
    [caseRefs],
  );
  return rows.filter((row) => row.warned > 0);
}

/**
 * Whoever leads now awaits the person, and makes the visits that are still to come. Whoever does no more sees nothing of them any longer,
 * not even of the visits it made. Where nobody leads, the partner that did goes on until another one does: somebody must be there.
 * Answers whose partner changed; under the lock of the cases.
 */
export async function handOver(tx: Tx, led: readonly Led[]): Promise<HandedOver[]> {
  if (led.length === 0) return [];
  // By itself: a statement that has waited for a report does not see the visits which that one wrote.
  const changing = await tx.query<Led[]>(
    `SELECT r.* FROM arrival a, jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "partnerId" uuid, organisation text)
     WHERE a.case_ref = ANY ($2) AND a.case_ref = r."caseRef" AND a.state <> 'called-off' AND a.partner_id IS DISTINCT FROM r."partnerId"
       AND (r."partnerId" IS NOT NULL OR ${MUST_LET_GO}) ORDER BY a.case_ref FOR NO KEY UPDATE OF a`,
    [JSON.stringify(led), led.map(({ caseRef }) => caseRef)],
  );
  if (changing.length === 0) return [];
  return tx.query<HandedOver[]>(
    `WITH r AS (SELECT * FROM jsonb_to_recordset($1::jsonb)
         AS r ("caseRef" uuid, "partnerId" uuid, organisation text)),
       changed AS (UPDATE arrival a SET partner_id = r."partnerId", organisation = r.organisation, by_liaison = ${BY_LIAISON}
         FROM r JOIN arrival b ON b.case_ref = r."caseRef"
         -- Named once more: a record set is taken for a hundred rows, for which reading all arrivals looks cheaper.
         WHERE a.case_ref = ANY ($2) AND a.case_ref = r."caseRef" RETURNING r.*, a.by_liaison, b.partner_id AS before),
       visits AS (UPDATE follow_up f SET
           partner_id = CASE WHEN f.state = 'recorded' THEN f.partner_id ELSE r."partnerId" END,
           organisation = CASE WHEN f.state = 'recorded' THEN NULL ELSE r.organisation END,
           by_liaison = f.state <> 'recorded' AND r.by_liaison
         FROM changed r WHERE f.case_ref = r."caseRef")
     SELECT "caseRef", before AS "from", "partnerId" AS "to" FROM changed`,
    [JSON.stringify(changing), changing.map(({ caseRef }) => caseRef)],
  );
}

/** As the system, before the arrival: a second change of that locks its case by the foreign key, against the order of everybody else. */
export async function holdCase(tx: Tx, caseRef: string): Promise<void> {
  await tx.query('SELECT FROM support_case WHERE case_ref = $1 FOR KEY SHARE', [caseRef]);
}

export async function lockArrival(tx: Tx, caseRef: string): Promise<ArrivalRow | undefined> {
  const rows = await tx.query<ArrivalRow[]>(`SELECT ${COLUMNS} FROM arrival WHERE case_ref = $1 FOR UPDATE`, [caseRef]);
  return rows[0];
}

/** As the system: a partner does not see who is barred. */
export async function isLetGo(tx: Tx, caseRef: string): Promise<boolean> {
  const rows = await tx.query<object[]>(`SELECT FROM arrival a WHERE a.case_ref = $1 AND ${IS_LET_GO}`, [caseRef]);
  return rows.length > 0;
}

export interface Recorded {
  readonly state: 'confirmed' | 'not-met';
  readonly condition: string;
  readonly arrivedAt: string | null;
  readonly recordedBy: string;
  readonly recordedFor: object | null;
  readonly reportedAt: Date;
  readonly dueAt: Date | null;
  readonly warned: number;
}

export async function recordArrival(tx: Tx, caseRef: string, recorded: Recorded): Promise<void> {
  await changeOne(
    tx,
    `UPDATE arrival SET state = $2, condition = $3, arrived_at = $4, recorded_by = $5, recorded_for = $6, due_at = $7, warned = $8,
       reported_at = $9 WHERE case_ref = $1`,
    [
      caseRef,
      recorded.state,
      recorded.condition,
      recorded.arrivedAt,
      recorded.recordedBy,
      recorded.recordedFor === null ? null : JSON.stringify(recorded.recordedFor),
      recorded.dueAt,
      recorded.warned,
      recorded.reportedAt,
    ],
  );
}

/** The latest hour stands, in whatever order reports come; none ahead of `now`, which would keep a true handover from being told. */
export async function recordRefusedHandover(tx: Tx, caseRef: string, at: Date, now: Date): Promise<void> {
  await changeOne(tx, 'UPDATE arrival SET handover_refused_at = greatest(handover_refused_at, $2) WHERE case_ref = $1', [
    caseRef,
    at < now ? at : now,
  ]);
}

/** As of a refused handover: the latest hour stands, and none ahead of `now`. */
export async function recordNobodyCame(tx: Tx, caseRef: string, at: Date, now: Date): Promise<void> {
  await changeOne(tx, 'UPDATE arrival SET not_met_at = greatest(not_met_at, $2) WHERE case_ref = $1', [caseRef, at < now ? at : now]);
}

/** Arrivals whose T-10 has passed; locked, some at a time, others left to other replicas. */
export function takeDueArrivals(tx: Tx, at: Date, { limit, except }: Portion): Promise<ArrivalRow[]> {
  return tx.query<ArrivalRow[]>(
    `SELECT ${COLUMNS} FROM arrival a WHERE due_at <= $1 AND case_ref <> ALL ($3)
       AND EXISTS (SELECT FROM support_case c WHERE c.case_ref = a.case_ref FOR KEY SHARE SKIP LOCKED) -- see holdCase
     ORDER BY due_at LIMIT $2 FOR UPDATE SKIP LOCKED`,
    [at, limit, except],
  );
}

export async function markWarned(tx: Tx, caseRef: string, state: string, warned: number, dueAt: Date | null): Promise<void> {
  await tx.query('UPDATE arrival SET state = $2, warned = $3, due_at = $4 WHERE case_ref = $1', [caseRef, state, warned, dueAt]);
}
