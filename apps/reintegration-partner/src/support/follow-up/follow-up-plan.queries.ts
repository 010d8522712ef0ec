import type { ReturnDeparted } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { VisitConsentHistory } from './choice-of-visits.js';
import type { PlannedFollowUp } from './due-dates.js';
import type { FollowedCase } from './followed-case.js';

export async function insertPlan(
  tx: Tx,
  owner: FollowedCase,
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

/** Redirects the alerts about departed persons to the authority that has the case now. */
export async function moveToAuthority(tx: Tx, cases: readonly { readonly caseRef: string; readonly authority: string }[]): Promise<void> {
  const rows = JSON.stringify(cases);
  // Raises the critical missed-arrival alert again at once. Otherwise the new authority would get it after a week, or never.
  await tx.query(
    `UPDATE arrival a SET due_at = a.departed_at FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text)
     WHERE a.case_ref = r."caseRef" AND a.authority <> r.authority AND a.state IN ('missed', 'not-met') AND a.warned = 2`,
    [rows],
  );
  for (const table of ['arrival', 'follow_up'])
    await tx.query(
      `UPDATE ${table} a SET authority = r.authority FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text)
       WHERE a.case_ref = r."caseRef" AND a.authority <> r.authority`,
      [rows],
    );
}

/** Sets the country only where it is missing. If a known country were changed, alerts would reveal the new country to a former partner. */
export async function fillCountries(tx: Tx, cases: readonly Pick<FollowedCase, 'caseRef' | 'country'>[]): Promise<void> {
  for (const table of ['arrival', 'follow_up'])
    await tx.query(
      `UPDATE ${table} a SET country = r.country FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, country text)
       WHERE a.case_ref = r."caseRef" AND a.country IS NULL AND r.country IS NOT NULL`,
      [JSON.stringify(cases)],
    );
}

/** Records a refusal of visits, dated after any consent that was received before it, whatever intake's clock says. */
export async function recordVisitRefusal(tx: Tx, caseRef: string, at: Date): Promise<void> {
  await tx.query(
    `UPDATE arrival a SET stopped_at = greatest(a.stopped_at, $2, CASE WHEN NOT c.choice_declined THEN c.choice_at + interval '1 ms' END)
     FROM support_case c WHERE a.case_ref = $1 AND c.case_ref = $1`,
    [caseRef, at],
  );
}

/** The cases must be locked. */
export async function recordDepartures(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
  await tx.query(
    `UPDATE support_case c SET departures = c.departures || r.heard
     FROM (SELECT ref, jsonb_agg(jsonb_build_object('departedAt', at, 'revision', revision)) AS heard
           FROM unnest($1::uuid[], $2::timestamptz[], $3::integer[]) AS d (ref, at, revision) GROUP BY ref) r
     WHERE c.case_ref = r.ref AND NOT c.departures @> r.heard AND NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = r.ref)`,
    (['caseRef', 'departedAt', 'revision'] as const).map((field) => departures.map((each) => each[field])),
  );
}

export interface VisitedCase extends FollowedCase, VisitConsentHistory {
  readonly isAbroad: boolean;
  readonly wasDeclined: boolean;
  readonly hadLastVisit: boolean;
  readonly arrivedAt: Date | null;
  readonly moreFollowUps: boolean;
}

/**
 * Locks and reads these cases' consent to visits. The caller must already hold the locks of the cases or the arrivals, because after a lock
 * wait here only the arrival would be read again.
 */
export function lockVisitConsent(tx: Tx, caseRefs: readonly string[]): Promise<VisitedCase[]> {
  return tx.query(
    `SELECT case_ref AS "caseRef", a.authority, a.country, a.partner_id AS "partnerId", a.organisation, a.by_liaison AS "byLiaison",
       a.arrived_at AS "arrivedAt", a.more_follow_ups AS "moreFollowUps", a.monitoring_declined AS "wasDeclined",
       a.stopped_at AS "stoppedAt", a.departed_at AS "departedAt", c.departures, c.phase = 'departed' AS "isAbroad", c.revision,
       coalesce(c.choice_revision, c.revision) AS "choiceRevision", c.choice_declined AS "choiceDeclined", c.choice_at AS "choiceAt",
       (SELECT count(*) > 0 FROM follow_up f
        WHERE f.case_ref = a.case_ref AND f.position > 0 AND f.month >= 12 AND f.state = 'recorded') AS "hadLastVisit"
     FROM arrival a JOIN support_case c USING (case_ref) WHERE case_ref = ANY ($1::uuid[]) ORDER BY case_ref FOR UPDATE OF a`,
    [caseRefs],
  );
}

/** Marks these arrivals for extra visits, and returns the arrivals that were not marked before. */
export async function markMoreVisits(
  tx: Tx,
  caseRefs: readonly string[],
): Promise<(FollowedCase & Pick<VisitedCase, 'arrivedAt' | 'wasDeclined'>)[]> {
  const [rows] = await tx.query<[VisitedCase[], number]>(
    `UPDATE arrival SET more_follow_ups = true WHERE case_ref = ANY ($1::uuid[]) AND NOT more_follow_ups
     RETURNING case_ref AS "caseRef", authority, country, partner_id AS "partnerId", organisation, by_liaison AS "byLiaison",
       arrived_at AS "arrivedAt", monitoring_declined AS "wasDeclined"`,
    [caseRefs],
  );
  return rows;
}

/** Moves the monthly visits to their positions in a longer plan. The last visit is moved first, because positions are unique. */
export async function renumberPlan(tx: Tx, caseRef: string, plan: readonly PlannedFollowUp[]): Promise<void> {
  for (const { month, position } of plan.filter((visit) => visit.month > 0).toReversed())
    await tx.query('UPDATE follow_up SET position = $3 WHERE case_ref = $1 AND month = $2 AND position > 0', [caseRef, month, position]);
}

export async function setDeclined(tx: Tx, caseRef: string, isDeclined: boolean): Promise<void> {
  await tx.query('UPDATE arrival SET monitoring_declined = $2 WHERE case_ref = $1', [caseRef, isDeclined]);
}

/** Stops all remaining visits, and returns the ids of the overdue ones. */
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

/** Resumes the stopped future visits and the most recent visit that fell due, unless the person has declined visits. */
export async function resumePlans(tx: Tx, caseRefs: readonly string[], at: Date, graceUntil: Date | null = null): Promise<void> {
  await tx.query(
    `UPDATE follow_up f SET state = 'planned', overdue_at = greatest(f.overdue_at, $3), wake_at = greatest(f.overdue_at, $3) FROM arrival a
     WHERE a.case_ref = ANY ($1::uuid[]) AND NOT a.monitoring_declined
       AND f.case_ref = a.case_ref AND f.state = 'stopped' AND f.position > 0 AND (f.due_at > $2 OR NOT EXISTS (
         SELECT FROM follow_up l WHERE l.case_ref = f.case_ref AND l.position > f.position AND (l.due_at <= $2 OR l.state = 'recorded')))`,
    [caseRefs, at, graceUntil],
  );
}

/** Renumbers the visits of an earlier journey so that they precede the visits of a new plan and keep their order. */
export async function setPlansAside(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `UPDATE follow_up f SET position = f.position - p.span
     FROM (SELECT case_ref, max(position) - least(min(position), 1) + 1 AS span FROM follow_up WHERE case_ref = ANY ($1::uuid[]) GROUP BY 1) p
     WHERE f.case_ref = p.case_ref`,
    [caseRefs],
  );
}

/** Returns a position before all existing ones, which no plan will ever use. */
export async function positionBesidePlan(tx: Tx, caseRef: string): Promise<number> {
  const rows = await tx.query<{ position: number }[]>('SELECT least(min(position), 1) - 1 AS position FROM follow_up WHERE case_ref = $1', [
    caseRef,
  ]);
  return rows[0]?.position ?? 0;
}

export async function countRemainingVisits(tx: Tx, caseRef: string): Promise<number> {
  const rows = await tx.query<{ count: number }[]>(
    `SELECT count(*)::integer AS count FROM follow_up WHERE case_ref = $1 AND state IN ('planned', 'overdue')`,
    [caseRef],
  );
  return rows[0]?.count ?? 0;
}
