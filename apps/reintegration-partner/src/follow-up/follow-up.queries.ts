import { MOST_ON_RECORD } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { changeOne } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { IS_LET_GO, MUST_LET_GO } from '../support-request/must-let-go.js';
import { IS_LIVE } from '../support-request/support-case.js';
import type { PlannedFollowUp } from './due-dates.js';

export interface FollowUpRow {
  readonly followUpId: string;
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  /** null: nobody leads the person's case at present. */
  readonly partnerId: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
  readonly position: number;
  readonly month: number;
  readonly dueAt: Date;
  readonly state: 'planned' | 'overdue' | 'recorded' | 'stopped';
}

const COLUMNS = `follow_up_id AS "followUpId", case_ref AS "caseRef", authority, country, partner_id AS "partnerId", organisation,
  by_liaison AS "byLiaison", position, month, due_at AS "dueAt", state`;

export interface PlanOwner {
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  readonly partnerId: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}

export async function insertPlan(
  tx: Tx,
  owner: PlanOwner,
  plan: readonly (PlannedFollowUp & { readonly followUpId: string })[],
): Promise<void> {
  if (plan.length === 0) return;
  await tx.query(
    `INSERT INTO follow_up (follow_up_id, case_ref, authority, country, partner_id, organisation, by_liaison, position, month, due_at,
       overdue_at, wake_at, state)
     SELECT "followUpId", $2, $3, $4, $5, $6, $7, position, month, "dueAt", "overdueAt", "overdueAt", 'planned'
     FROM jsonb_to_recordset($1::jsonb) AS r ("followUpId" uuid, position integer, month integer, "dueAt" timestamptz, "overdueAt" timestamptz)
     ON CONFLICT ON CONSTRAINT follow_up_once DO NOTHING`,
    [JSON.stringify(plan), owner.caseRef, owner.authority, owner.country, owner.partnerId, owner.organisation, owner.byLiaison],
  );
}

/** The case of a follow-up, to lock its arrival before the follow-up itself. */
export async function caseOfFollowUp(tx: Tx, followUpId: string): Promise<string | undefined> {
  const rows = await tx.query<{ caseRef: string }[]>('SELECT case_ref AS "caseRef" FROM follow_up WHERE follow_up_id = $1', [followUpId]);
  return rows[0]?.caseRef;
}

/** Locks the case's arrival, which counts its events, and raises its version. The last that told of danger is named by the live answer. */
export async function nextEventVersion(tx: Tx, caseRef: string, { isDanger = false } = {}): Promise<number> {
  const [rows] = await tx.query<[{ version: number }[], number]>(
    `UPDATE arrival SET version = version + 1, danger_version = CASE WHEN $2 THEN version + 1 ELSE danger_version END
     WHERE case_ref = $1 RETURNING version`,
    [caseRef, isDanger],
  );
  return rows[0]?.version ?? 1;
}

export async function readFollowUp(tx: Tx, followUpId: string): Promise<FollowUpRow | undefined> {
  const rows = await tx.query<FollowUpRow[]>(`SELECT ${COLUMNS} FROM follow_up WHERE follow_up_id = $1`, [followUpId]);
  return rows[0];
}

export async function recordReport(
  tx: Tx,
  followUpId: string,
  report: {
    readonly report: object;
    readonly adverse: boolean;
    readonly notReached: boolean;
    readonly by: string;
    readonly told: object | null;
  },
  at: Date,
): Promise<void> {
  await changeOne(
    tx,
    `UPDATE follow_up SET state = 'recorded', report = $2, adverse = $3, not_reached = $4, reported_by = $5, recorded_for = $6,
       reported_at = $7, wake_at = NULL WHERE follow_up_id = $1`,
    [
      followUpId,
      JSON.stringify(report.report),
      report.adverse,
      report.notReached,
      report.by,
      report.told === null ? null : JSON.stringify(report.told),
      at,
    ],
  );
}

/** Alarms about whoever has left are for the authority that has the case now. */
export async function moveToAuthority(tx: Tx, cases: readonly { readonly caseRef: string; readonly authority: string }[]): Promise<void> {
  const rows = JSON.stringify(cases);
  // The last alarm about somebody who has not arrived is raised once more: no further one would tell the new authority.
  await tx.query(
    `UPDATE arrival a SET due_at = a.departed_at FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text)
     WHERE a.case_ref = r."caseRef" AND a.authority <> r.authority AND a.state IN ('missed', 'not-met') AND a.due_at IS NULL`,
    [rows],
  );
  for (const table of ['arrival', 'follow_up'])
    await tx.query(
      `UPDATE ${table} a SET authority = r.authority FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text)
       WHERE a.case_ref = r."caseRef" AND a.authority <> r.authority`,
      [rows],
    );
}

/** The persons said that they want no more visits. */
export async function declineMonitoring(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query('UPDATE arrival SET monitoring_declined = true WHERE case_ref = ANY ($1::uuid[])', [caseRefs]);
}

export async function hasDeclined(tx: Tx, caseRef: string): Promise<boolean> {
  const rows = await tx.query<object[]>('SELECT FROM arrival WHERE case_ref = $1 AND monitoring_declined', [caseRef]);
  return rows.length > 0;
}

/** No more visits; answers the reports that somebody still waited for. */
export async function stopPlans(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const overdue = await tx.query<{ id: string }[]>(
    `SELECT follow_up_id AS id FROM follow_up WHERE case_ref = ANY ($1::uuid[]) AND state = 'overdue' FOR UPDATE`,
    [caseRefs],
  );
  await tx.query(
    `UPDATE follow_up SET state = 'stopped', wake_at = NULL WHERE case_ref = ANY ($1::uuid[]) AND state IN ('planned', 'overdue')`,
    [caseRefs],
  );
  return overdue.map(({ id }) => id);
}

/**
 * The persons want to be visited again after they had declined it. Answers those who have arrived, for whom there may never have been a plan.
 */
export async function acceptMonitoring(
  tx: Tx,
  caseRefs: readonly string[],
): Promise<(PlanOwner & { readonly arrivedAt: Date; readonly moreFollowUps: boolean })[]> {
  const [accepted] = await tx.query<[(PlanOwner & { arrivedAt: Date; moreFollowUps: boolean; state: string })[], number]>(
    `UPDATE arrival SET monitoring_declined = false WHERE case_ref = ANY ($1::uuid[]) AND monitoring_declined
     RETURNING case_ref AS "caseRef", authority, country, partner_id AS "partnerId", organisation, by_liaison AS "byLiaison",
       arrived_at AS "arrivedAt", more_follow_ups AS "moreFollowUps", state`,
    [caseRefs],
  );
  return accepted.filter(({ state }) => state === 'confirmed');
}

/** Plans anew what was stopped and is still ahead, for whoever has not declined it; `withDue`: also the last one that has fallen due. */
export async function resumePlans(tx: Tx, caseRefs: readonly string[], at: Date, withDue: boolean): Promise<void> {
  await tx.query(
    `UPDATE follow_up f SET state = 'planned', wake_at = overdue_at FROM arrival a
     WHERE a.case_ref = ANY ($1::uuid[]) AND NOT a.monitoring_declined
       AND f.case_ref = a.case_ref AND f.state = 'stopped' AND f.position > 0 AND (f.due_at > $2 OR $3 AND NOT EXISTS (
         SELECT FROM follow_up l WHERE l.case_ref = f.case_ref AND l.position > f.position AND (l.due_at <= $2 OR l.state = 'recorded')))`,
    [caseRefs, at, withDue],
  );
}

/** Visits after an earlier journey stay on record, in their order, before the first position of a plan. */
export async function setPlansAside(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `UPDATE follow_up f SET position = f.position - p.span
     FROM (SELECT case_ref, max(position) - least(min(position), 1) + 1 AS span FROM follow_up WHERE case_ref = ANY ($1::uuid[]) GROUP BY 1) p
     WHERE f.case_ref = p.case_ref`,
    [caseRefs],
  );
}

/** A position that no plan has or will have: before all that there are. */
export async function positionBesidePlan(tx: Tx, caseRef: string): Promise<number> {
  const rows = await tx.query<{ position: number }[]>('SELECT least(min(position), 1) - 1 AS position FROM follow_up WHERE case_ref = $1', [
    caseRef,
  ]);
  return rows[0]?.position ?? 0;
}

export async function remaining(tx: Tx, caseRef: string): Promise<number> {
  const rows = await tx.query<{ count: number }[]>(
    `SELECT count(*)::integer AS count FROM follow_up WHERE case_ref = $1 AND state IN ('planned', 'overdue')`,
    [caseRef],
  );
  return rows[0]?.count ?? 0;
}

/** Cases with a follow-up past its grace; some at a time. */
export function dueFollowUps(tx: Tx, at: Date, limit: number): Promise<{ followUpId: string; caseRef: string }[]> {
  return tx.query<{ followUpId: string; caseRef: string }[]>(
    `SELECT follow_up_id AS "followUpId", case_ref AS "caseRef" FROM follow_up WHERE wake_at <= $1 ORDER BY wake_at, follow_up_id LIMIT $2`,
    [at, limit],
  );
}

/** When it was reported or missed, whichever came first: by position an extra one would stand before all the others. */
const turnOf = (row: string): string => `least(${row}.reported_at, ${row}.overdue_at)`;
/** The follow-up before `f` was missed: overdue, or nobody was reached. */
const MISSED_BEFORE = `coalesce((SELECT p.state = 'overdue' OR p.not_reached FROM follow_up p
  WHERE p.case_ref = f.case_ref AND p.state <> 'stopped' AND (${turnOf('p')}, p.position) < (${turnOf('f')}, f.position)
  ORDER BY ${turnOf('p')} DESC, p.position DESC LIMIT 1), false)`;

/** Makes it overdue if it still is; says whether the one before it was missed too. */
export async function markOverdue(
  tx: Tx,
  followUpId: string,
  at: Date,
): Promise<(FollowUpRow & { readonly missedBefore: boolean }) | undefined> {
  const [rows] = await tx.query<[(FollowUpRow & { missedBefore: boolean })[], number]>(
    `UPDATE follow_up f SET state = 'overdue', wake_at = NULL WHERE follow_up_id = $1 AND wake_at <= $2 AND state = 'planned'
     RETURNING ${COLUMNS.replaceAll(/\b(follow_up_id|case_ref|partner_id|by_liaison|due_at)\b/g, 'f.$1')},
       ${MISSED_BEFORE} AS "missedBefore"`,
    [followUpId, at],
  );
  return rows[0];
}

export async function missedBefore(tx: Tx, followUpId: string): Promise<boolean> {
  const rows = await tx.query<{ missed: boolean }[]>(`SELECT ${MISSED_BEFORE} AS missed FROM follow_up f WHERE follow_up_id = $1`, [
    followUpId,
  ]);
  return rows[0]?.missed ?? false;
}

/** Follow-ups of a case at which nobody was reached, or that nobody made; a handful. */
export async function missedOnes(tx: Tx, caseRef: string): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT follow_up_id AS id FROM follow_up WHERE case_ref = $1 AND (state = 'overdue' OR not_reached) ORDER BY position`,
    [caseRef],
  );
  return rows.map(({ id }) => id);
}

/** A follow-up to be made, and the request under which its partner knows the person. */
type OpenFollowUp = FollowUpRow & {
  readonly services: readonly ServiceCode[];
  readonly supportRequestId: string | null;
  readonly requestNumber: string | null;
};

/** Follow-ups the caller is to make, by due date; row-level security shows no others. */
export function openFollowUps(
  tx: Tx,
  organisation: string | null,
  after: { readonly at: string; readonly id: string } | null,
  limit: number,
): Promise<OpenFollowUp[]> {
  return tx.query<OpenFollowUp[]>(
    `SELECT ${COLUMNS}, "supportRequestId", "requestNumber", ARRAY (SELECT unnest(k.services) FROM confirmation k WHERE k.case_ref = f.case_ref AND k.partner_id = f.partner_id
       AND k.${IS_LIVE} ORDER BY 1) AS services
     FROM follow_up f LEFT JOIN LATERAL (SELECT r.support_request_id AS "supportRequestId", r.request_number::text AS "requestNumber"
       FROM offer o JOIN support_request r USING (support_request_id) WHERE o.case_ref = f.case_ref AND o.partner_id = f.partner_id) r ON true
     WHERE ${organisation === null ? 'by_liaison AND $1::text IS NULL' : 'organisation = $1'}
       AND state IN ('planned', 'overdue') AND (due_at, follow_up_id) > ($2::timestamptz, $3::uuid)
     ORDER BY due_at, follow_up_id LIMIT $4`,
    [organisation, after?.at ?? '-infinity', after?.id ?? '00000000-0000-0000-0000-000000000000', limit],
  );
}

/** Who looks after somebody that travels or has arrived. */
export interface FollowedCase {
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  readonly partnerId: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}

export async function followedCase(tx: Tx, caseRef: string): Promise<FollowedCase | undefined> {
  const rows = await tx.query<FollowedCase[]>(
    `SELECT case_ref AS "caseRef", authority, country, partner_id AS "partnerId",
            CASE WHEN stays THEN organisation END AS organisation, stays AND by_liaison AS "byLiaison"
       FROM arrival a CROSS JOIN LATERAL (SELECT NOT ${IS_LET_GO} AS stays) partner WHERE case_ref = $1`,
    [caseRef],
  );
  return rows[0];
}

/**
 * She may have left without anybody recording it. Once the days of this partner's promise have begun, its word gets a row to be kept and
 * counted on, which awaits nobody. By its own days, so that by trying it learns nothing of a later plan.
 */
export async function followUnawaited(tx: Tx, caseRef: string, partnerId: string, at: Date): Promise<FollowedCase | undefined> {
  await tx.query(
    `INSERT INTO arrival (case_ref, authority, country, departed_at, outside, more_follow_ups, monitoring_declined, state)
     SELECT c.case_ref, c.authority, r.country, $3, false, false, false, 'called-off' FROM support_case c JOIN support_request r USING (support_request_id)
      WHERE c.case_ref = $1 AND EXISTS (
        SELECT FROM confirmation k WHERE k.case_ref = $1 AND k.partner_id = $2 AND k.covers_from <= ($3::timestamptz AT TIME ZONE 'UTC')::date)
     ON CONFLICT DO NOTHING`,
    [caseRef, partnerId, at],
  );
  return followedCase(tx, caseRef);
}

/** Whose word a concern is. */
export interface Reporter {
  readonly partnerId: string;
  readonly organisation: string;
  readonly byLiaison: boolean;
  /**
   * It must not come near her any more, and by trying would learn when she has left; or it has no account, and the database shows a
   * liaison nothing of its promise any more.
   */
  readonly isOut: boolean;
}

/** Who promised something for the case, the latest first: they may see what the leading partner does not. */
export function whoPromised(tx: Tx, caseRef: string): Promise<Reporter[]> {
  return tx.query<Reporter[]>(
    `SELECT a.partner_id AS "partnerId", a.organisation, o.by_liaison IS TRUE AS "byLiaison",
            ${MUST_LET_GO} OR (o.by_liaison AND a.said_by IS NULL AND o.state NOT IN ('open', 'silent', 'confirmed')) IS TRUE AS "isOut"
       FROM confirmation a LEFT JOIN offer o USING (case_ref, partner_id) WHERE a.case_ref = $1 ORDER BY a.confirmation_id DESC`,
    [caseRef],
  );
}

export async function insertConcern(
  tx: Tx,
  concern: {
    readonly concernId: string;
    readonly caseRef: string;
    readonly safety: string;
    readonly retrafficking: string;
    readonly by: string;
    readonly told: object | null;
  },
  at: Date,
): Promise<void> {
  const { concernId, caseRef, safety, retrafficking, by, told } = concern;
  await tx.query(
    `INSERT INTO concern (concern_id, case_ref, safety, retrafficking, recorded_by, recorded_for, recorded_at)
     VALUES ($1, $2, $3, $4, $5, $6, $7)`,
    [concernId, caseRef, safety, retrafficking, by, told === null ? null : JSON.stringify(told), at],
  );
}

/** What was found about the person after the return, of very much the newest after `skip`; without who recorded it. */
export async function findingsOf(tx: Tx, caseRef: string, skip: number): Promise<Record<string, unknown>[]> {
  const rows = await tx.query<{ finding: Record<string, unknown> }[]>(
    `SELECT finding FROM (
       SELECT arrived_at AS at, jsonb_build_object('what', 'arrival', 'at', arrived_at, 'condition', condition) AS finding
         FROM arrival WHERE case_ref = $1 AND arrived_at IS NOT NULL
       UNION ALL SELECT reported_at, jsonb_build_object('what', 'follow-up', 'at', reported_at, 'month', month) || (report - 'told')
         FROM follow_up WHERE case_ref = $1 AND report IS NOT NULL
       UNION ALL SELECT recorded_at, jsonb_build_object('what', 'concern', 'at', recorded_at, 'safety', safety, 'retrafficking', retrafficking)
         FROM concern WHERE case_ref = $1) f
     ORDER BY at DESC, finding DESC LIMIT $2 OFFSET $3`,
    [caseRef, MOST_ON_RECORD, skip],
  );
  return rows.map(({ finding }) => finding).reverse();
}
