import { MAX_EXPORT_ENTRIES, NIL_UUID } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { changeOne } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import { IS_LIVE, REQUEST_NUMBER } from '../support-request/support-case.js';
import type { FollowedCase } from './followed-case.js';

export interface FollowUpRow extends FollowedCase {
  readonly followUpId: string;
  readonly position: number;
  readonly month: number;
  readonly dueAt: Date;
  readonly state: 'planned' | 'overdue' | 'recorded' | 'stopped';
}

const COLUMNS = `follow_up_id AS "followUpId", case_ref AS "caseRef", authority, country, partner_id AS "partnerId", organisation,
  by_liaison AS "byLiaison", position, month, due_at AS "dueAt", state`;

/**
 * Locks the cases of these visits, because the lock order is case, arrival, follow-up. Otherwise a second update of the arrival would lock
 * the case last, through its foreign key.
 */
export async function lockCaseKeysOf(tx: Tx, visits: readonly { readonly followUpId: string }[]): Promise<string[]> {
  if (visits.length === 0) return [];
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT case_ref AS "caseRef" FROM support_case
     WHERE case_ref = ANY (ARRAY(SELECT case_ref FROM follow_up WHERE follow_up_id = ANY ($1))) ORDER BY case_ref FOR KEY SHARE`,
    [visits.map(({ followUpId }) => followUpId)],
  );
  return rows.map(({ caseRef }) => caseRef);
}

const NEXT_VERSION = 'greatest(version, (SELECT counts_from FROM database_copy WHERE only_row)) + 1';

/**
 * Locks the case's arrival, which numbers its events, and raises its version. The version of the last danger report is kept for the
 * freshness check.
 */
export async function nextEventVersion(tx: Tx, caseRef: string, { isDanger = false } = {}): Promise<number> {
  const [rows] = await tx.query<[{ version: number }[], number]>(
    `UPDATE arrival SET version = ${NEXT_VERSION}, danger_version = CASE WHEN $2 THEN ${NEXT_VERSION} ELSE danger_version END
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

/** Returns the case and partner if this account has already filed an identical report for the case. */
export async function sameReport(
  tx: Tx,
  caseRef: string,
  by: string,
  { told, ...report }: { readonly told?: object },
): Promise<Pick<FollowUpRow, 'caseRef' | 'partnerId'> | undefined> {
  const rows = await tx.query<Pick<FollowUpRow, 'caseRef' | 'partnerId'>[]>(
    `SELECT case_ref AS "caseRef", partner_id AS "partnerId" FROM follow_up
     WHERE case_ref = $1 AND reported_by = $2 AND report = $3 AND recorded_for IS NOT DISTINCT FROM $4`,
    [caseRef, by, report, told ?? null],
  );
  return rows[0];
}

/** Returns a batch of follow-ups whose grace period has ended. */
export function dueFollowUps(tx: Tx, at: Date, { limit, except }: Portion): Promise<{ followUpId: string; caseRef: string }[]> {
  return tx.query<{ followUpId: string; caseRef: string }[]>(
    `SELECT follow_up_id AS "followUpId", case_ref AS "caseRef" FROM follow_up WHERE wake_at <= $1 AND case_ref <> ALL ($3) ORDER BY wake_at, follow_up_id LIMIT $2`,
    [at, limit, except],
  );
}

/**
 * An SQL sort key: when the visit was reported or missed, whichever came first. Sorting by position would put an extra visit before all
 * others.
 */
const turnOf = (row: string): string => `least(${row}.reported_at, ${row}.overdue_at)`;
/** An SQL condition: the follow-up before `f` was missed, because it is overdue or the person was not reached. */
const MISSED_BEFORE = `coalesce((SELECT p.state = 'overdue' OR p.not_reached FROM follow_up p
  WHERE p.case_ref = f.case_ref AND p.state <> 'stopped' AND (${turnOf('p')}, p.position) < (${turnOf('f')}, f.position)
  ORDER BY ${turnOf('p')} DESC, p.position DESC LIMIT 1), false)`;

/** Marks the follow-up as overdue if it is still due, and returns whether the previous one was missed too. */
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

/** An SQL condition: nobody was reached at the planned visit `f`, it was not made up for, and visits have not ended since. */
const CAN_BE_MADE_UP = `f.not_reached AND f.position > 0
  AND (SELECT a.state = 'confirmed' AND NOT a.monitoring_declined FROM arrival a WHERE a.case_ref = f.case_ref)
  AND NOT EXISTS (SELECT FROM follow_up l WHERE l.case_ref = f.case_ref AND (l.position > f.position AND l.state = 'stopped'
    OR l.month = f.month AND NOT l.not_reached AND l.reported_at >= f.reported_at AND (l.due_at = f.due_at OR l.due_at >= f.reported_at)))`;

/** Returns when it was recorded that nobody was reached at this visit, or null if there is nothing to make up for. */
export async function notReachedSince(tx: Tx, followUpId: string): Promise<Date | null> {
  const rows = await tx.query<{ since: Date }[]>(
    `SELECT reported_at AS since FROM follow_up f WHERE f.follow_up_id = $1 AND ${CAN_BE_MADE_UP}`,
    [followUpId],
  );
  return rows[0]?.since ?? null;
}

/** Returns when it was last reported, at any visit, that the person was not reached. */
export async function lastNotReachedAt(tx: Tx, caseRef: string): Promise<Date | null> {
  const [{ at }] = await tx.query<[{ at: Date | null }]>(
    'SELECT max(reported_at) AS at FROM follow_up WHERE case_ref = $1 AND not_reached',
    [caseRef],
  );
  return at;
}

/** An SQL condition: a planned visit after `f` is reported or overdue. */
const HAS_LATER_VISIT = `EXISTS (SELECT FROM follow_up l WHERE l.case_ref = f.case_ref AND l.position > 0 AND l.due_at > f.due_at
  AND l.state IN ('recorded', 'overdue'))`;

export async function hasLaterVisit(tx: Tx, followUpId: string): Promise<boolean> {
  const rows = await tx.query<object[]>(`SELECT FROM follow_up f WHERE f.follow_up_id = $1 AND ${HAS_LATER_VISIT}`, [followUpId]);
  return rows.length > 0;
}

/**
 * An SQL condition that keeps the latest visit listed if the person was not reached, so that the partner can report finding them. Visits
 * are always less than nine months apart, so older visits are not read at all. The twelfth-month visit stays listed during the search
 * (T-14).
 */
const staysListed = (now: string): string => `f.reported_at > ${now}::timestamptz - interval '9 months' AND ${CAN_BE_MADE_UP}
  AND CASE WHEN f.month >= 12 THEN f.reported_at > ${now}::timestamptz - interval '90 days' ELSE NOT ${HAS_LATER_VISIT} END`;

/** Whether the current partner has a later planned visit on its list. Visits that an earlier partner recorded are shown to nobody. */
export async function isLaterOneListed(tx: Tx, { caseRef, position }: FollowUpRow, now: Date): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM follow_up f WHERE f.case_ref = $1 AND f.position > greatest($2, 0)
       AND (f.state IN ('planned', 'overdue') OR (f.organisation IS NOT NULL OR f.by_liaison) AND ${staysListed('$3')})`,
    [caseRef, position, now],
  );
  return rows.length > 0;
}

/** Returns the few follow-ups of a case that were missed before the person was reached, and due by `dueBy` if that is given. */
export async function missedFollowUpIds(tx: Tx, caseRef: string, dueBy: Date | null, reachedAt: Date): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT follow_up_id AS id FROM follow_up WHERE case_ref = $1 AND (state = 'overdue' OR not_reached) AND due_at <= $2
       AND coalesce(reported_at, due_at) <= $3 ORDER BY position`,
    [caseRef, dueBy ?? 'infinity', reachedAt],
  );
  return rows.map(({ id }) => id);
}

/** A follow-up to be made, and the request under which its partner knows the person. */
type OpenFollowUp = FollowUpRow & {
  readonly safetyMeasures: readonly ServiceCode[];
  readonly services: readonly ServiceCode[];
  readonly supportRequestId: string | null;
  readonly requestNumber: string | null;
  readonly person: { readonly ageBand: string; readonly region: string | null; readonly dependants: number } | null;
  readonly arrivedAt: Date | null;
  readonly caseworker: string | null;
};

/** Returns the follow-ups that the caller has to make, by due date. Row-level security hides all others. */
export function openFollowUps(
  tx: Tx,
  organisation: string | null,
  after: { readonly at: string; readonly id: string } | null,
  limit: number,
  now: Date,
): Promise<OpenFollowUp[]> {
  // Each kind of listed follow-up is read through its own index.
  const pageOf = (kind: string): string => `(SELECT * FROM follow_up f
    WHERE ${organisation === null ? 'by_liaison AND $1::text IS NULL' : 'organisation = $1'} AND ${kind}
      AND (due_at, follow_up_id) > ($2::timestamptz, $3::uuid) ORDER BY due_at, follow_up_id LIMIT $4)`;
  return tx.query<OpenFollowUp[]>(
    `SELECT ${COLUMNS}, "supportRequestId", "requestNumber", person, (SELECT a.arrived_at FROM arrival a WHERE a.case_ref = f.case_ref) AS "arrivedAt",
       (SELECT k.caseworker FROM confirmation k WHERE k.case_ref = f.case_ref AND k.partner_id = f.partner_id AND k.lead AND k.${IS_LIVE} LIMIT 1) AS caseworker,
       ARRAY (SELECT unnest(k.services) FROM confirmation k WHERE k.case_ref = f.case_ref AND k.partner_id = f.partner_id
       AND k.${IS_LIVE} ORDER BY 1) AS services,
       CASE WHEN EXISTS (SELECT FROM follow_up e WHERE e.case_ref = f.case_ref AND e.report -> 'measures' -> 0 IS NOT NULL) THEN '{}'
            ELSE safety_measures(f.case_ref, 'onFollowUp') END AS "safetyMeasures"
     FROM (${pageOf("state IN ('planned', 'overdue')")} UNION ALL ${pageOf(staysListed('$5'))}) f
     LEFT JOIN LATERAL (SELECT r.support_request_id AS "supportRequestId", ${REQUEST_NUMBER} AS "requestNumber",
         jsonb_build_object('ageBand', r.age_band, 'region', r.region, 'dependants', r.persons - 1) AS person
       FROM offer o JOIN support_request r USING (support_request_id) WHERE o.case_ref = f.case_ref AND o.partner_id = f.partner_id) r ON true
     ORDER BY due_at, follow_up_id LIMIT $4`,
    [organisation, after?.at ?? '-infinity', after?.id ?? NIL_UUID, limit, now],
  );
}

/**
 * Returns the findings about the person after the return, without who recorded them. If there are too many, it returns the newest after
 * `skip`.
 */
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
    [caseRef, MAX_EXPORT_ENTRIES, skip],
  );
  return rows.map(({ finding }) => finding).reverse();
}
