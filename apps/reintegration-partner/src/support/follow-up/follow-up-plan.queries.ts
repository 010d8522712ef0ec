import type { ReturnDeparted } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { WordsOnVisits } from './choice-of-visits.js';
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

/** Alarms about whoever has left are for the authority that has the case now. */
export async function moveToAuthority(tx: Tx, cases: readonly { readonly caseRef: string; readonly authority: string }[]): Promise<void> {
  const rows = JSON.stringify(cases);
  // The critical alarm about somebody who has not arrived is raised at once: the new authority must not wait a week, or for good.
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

/** A country that is known stays: alarms would tell another one to a partner of before. */
export async function fillCountries(tx: Tx, cases: readonly Pick<FollowedCase, 'caseRef' | 'country'>[]): Promise<void> {
  for (const table of ['arrival', 'follow_up'])
    await tx.query(
      `UPDATE ${table} a SET country = r.country FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, country text)
       WHERE a.case_ref = r."caseRef" AND a.country IS NULL AND r.country IS NOT NULL`,
      [JSON.stringify(cases)],
    );
}

/** It is later than any yes that was heard before it, whatever the clock of intake says. */
export async function noteStop(tx: Tx, caseRef: string, at: Date): Promise<void> {
  await tx.query(
    `UPDATE arrival a SET stopped_at = greatest(a.stopped_at, $2, CASE WHEN NOT c.choice_declined THEN c.choice_at + interval '1 ms' END)
     FROM support_case c WHERE a.case_ref = $1 AND c.case_ref = $1`,
    [caseRef, at],
  );
}

/** Under the lock of the cases. */
export async function noteDepartures(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
  await tx.query(
    `UPDATE support_case c SET departures = c.departures || r.heard
     FROM (SELECT ref, jsonb_agg(jsonb_build_object('departedAt', at, 'revision', revision)) AS heard
           FROM unnest($1::uuid[], $2::timestamptz[], $3::integer[]) AS d (ref, at, revision) GROUP BY ref) r
     WHERE c.case_ref = r.ref AND NOT c.departures @> r.heard AND NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = r.ref)`,
    (['caseRef', 'departedAt', 'revision'] as const).map((field) => departures.map((each) => each[field])),
  );
}

export interface Visited extends FollowedCase, WordsOnVisits {
  readonly isAbroad: boolean;
  readonly wasDeclined: boolean;
  readonly hadLastVisit: boolean;
  readonly arrivedAt: Date | null;
  readonly moreFollowUps: boolean;
}

/** The caller holds the cases or the arrivals: after a wait here, only the arrival would be read anew. */
export function lockWordsOnVisits(tx: Tx, caseRefs: readonly string[]): Promise<Visited[]> {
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

export async function setDeclined(tx: Tx, caseRef: string, isDeclined: boolean): Promise<void> {
  await tx.query('UPDATE arrival SET monitoring_declined = $2 WHERE case_ref = $1', [caseRef, isDeclined]);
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

/** Plans anew what was stopped and is still ahead, and the last one that has fallen due, for whoever has not declined it. */
export async function resumePlans(tx: Tx, caseRefs: readonly string[], at: Date, graceUntil: Date | null = null): Promise<void> {
  await tx.query(
    `UPDATE follow_up f SET state = 'planned', overdue_at = greatest(f.overdue_at, $3), wake_at = greatest(f.overdue_at, $3) FROM arrival a
     WHERE a.case_ref = ANY ($1::uuid[]) AND NOT a.monitoring_declined
       AND f.case_ref = a.case_ref AND f.state = 'stopped' AND f.position > 0 AND (f.due_at > $2 OR NOT EXISTS (
         SELECT FROM follow_up l WHERE l.case_ref = f.case_ref AND l.position > f.position AND (l.due_at <= $2 OR l.state = 'recorded')))`,
    [caseRefs, at, graceUntil],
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
