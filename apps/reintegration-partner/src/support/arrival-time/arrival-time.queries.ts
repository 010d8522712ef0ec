import { isTimeZone, localTime } from '@safeguard/contracts';
import type { ReturnHourChanged } from '@safeguard/contracts';
import { changeOne } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { IS_LIVE } from '../support-request/support-case.js';
import { HOUR_CONDITIONS, IS_HOUR_ASKED, isOutsideDates } from './arrival-time.js';

/** The hour of arrival that is planned now. */
export interface PlannedHour {
  readonly arrivesAt: Date;
  /** No other was ever planned. */
  readonly first: boolean;
  /** Who was told that it is accepted, while a second person has not called back. */
  readonly toldTo: string | null;
  readonly toldPerson: string | null;
  /** The promise of the partner that said it. */
  readonly confirmationId: string | null;
  /** null: what it said last is not a no. */
  readonly refusalId: string | null;
}

/** Makes room for cases that were not heard of yet: their facts come later. Of an erased person nothing is kept. */
export async function meetCases(tx: Tx, changes: readonly ReturnHourChanged[]): Promise<void> {
  await tx.query(
    `INSERT INTO support_case (case_ref, authority)
     SELECT r."caseRef", r.authority FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text)
     WHERE NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = r."caseRef") ORDER BY 1 ON CONFLICT DO NOTHING`,
    [JSON.stringify(changes)],
  );
}

export interface NotedHour {
  readonly caseRef: string;
  /** null: there is no journey any more. */
  readonly arrivesAt: Date | null;
  /** null: this is the first that is heard of, or the first after there was no journey. */
  readonly before: Date | null;
}

const localDayOf = ({ arrivesAt, timeZone }: ReturnHourChanged): string | null =>
  timeZone != null && isTimeZone(timeZone) ? localTime(new Date(arrivesAt), timeZone).day : null;

/** Under the lock of the cases: keeps the newest hour of each, in whatever order they come; answers those that were kept. */
export function noteHours(tx: Tx, changes: readonly ReturnHourChanged[]): Promise<NotedHour[]> {
  return tx.query<NotedHour[]>(
    `WITH r AS (SELECT r."caseRef", CASE WHEN r.cancelled THEN NULL ELSE r."arrivesAt" END AS "arrivesAt", r.at, h.arrives_at AS before,
           coalesce(r.first, false) AS first, r."timeZone", r."arrivesOn"
         FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "arrivesAt" timestamptz, cancelled boolean, first boolean, at timestamptz,
           "timeZone" text, "arrivesOn" date)
         JOIN support_case c ON c.case_ref = r."caseRef" LEFT JOIN arrival_hour h ON h.case_ref = r."caseRef"
         WHERE h.changed_at IS NULL OR r.at > h.changed_at OR (r.at = h.changed_at AND h.is_first AND r.first IS NOT TRUE)),
       noted AS (INSERT INTO arrival_hour AS h (case_ref, arrives_at, changed_at, is_first, time_zone, arrives_on)
         SELECT "caseRef", "arrivesAt", at, first, "timeZone", "arrivesOn" FROM r
         ON CONFLICT (case_ref) DO UPDATE SET arrives_at = excluded.arrives_at, changed_at = excluded.changed_at, is_first = excluded.is_first,
           time_zone = excluded.time_zone, arrives_on = excluded.arrives_on,
           refused = h.refused AND h.arrives_at IS NOT DISTINCT FROM excluded.arrives_at,
           told_to = CASE WHEN h.arrives_at = excluded.arrives_at THEN h.told_to END,
           told_person = CASE WHEN h.arrives_at = excluded.arrives_at THEN h.told_person END,
           called_back_by = CASE WHEN h.arrives_at = excluded.arrives_at THEN h.called_back_by END)
     SELECT "caseRef", "arrivesAt", before FROM r`,
    [JSON.stringify(changes.map((change) => Object.assign({ arrivesOn: localDayOf(change) }, change)))],
  );
}

export async function readHour(tx: Tx, caseRef: string): Promise<PlannedHour | undefined> {
  const rows = await tx.query<PlannedHour[]>(
    `SELECT arrives_at AS "arrivesAt", is_first AS first, CASE WHEN called_back_by IS NULL THEN told_to END AS "toldTo", told_person AS "toldPerson",
       confirmation_id AS "confirmationId", CASE WHEN refused THEN answer_id END AS "refusalId"
     FROM arrival_hour WHERE case_ref = $1 AND arrives_at IS NOT NULL`,
    [caseRef],
  );
  return rows[0];
}

/** Of these cases, those whose planned hour is still to come. */
export async function withHourAhead(tx: Tx, caseRefs: readonly string[], at: Date): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string }[]>(
    'SELECT case_ref AS "caseRef" FROM arrival_hour WHERE case_ref = ANY ($1) AND arrives_at > $2',
    [caseRefs, at],
  );
  return rows.map(({ caseRef }) => caseRef);
}

export interface UnansweredHour {
  readonly caseRef: string;
  readonly arrivesAt: Date;
  /** false: a partner before had refused it, and whoever leads now has no conditions. */
  readonly isAsked: boolean;
}

/**
 * Of these cases, those that wait for the word of whoever leads now on the hour that is planned now. Each table is told which cases: a list
 * is not carried across a join, and every confirmation read all that were ever given.
 */
export function hoursToAsk(tx: Tx, caseRefs: readonly string[]): Promise<UnansweredHour[]> {
  return tx.query<UnansweredHour[]>(
    `SELECT h.case_ref AS "caseRef", h.arrives_at AS "arrivesAt", ${IS_HOUR_ASKED} AS "isAsked"
     FROM arrival_hour h JOIN support_case c USING (case_ref) JOIN confirmation k USING (case_ref)
     WHERE h.case_ref = ANY ($1) AND c.case_ref = ANY ($1) AND k.case_ref = ANY ($1) AND (${IS_HOUR_ASKED} OR h.refused)
       AND h.arrives_at IS NOT NULL AND c.phase <> 'departed' AND k.lead AND k.state = 'standing' AND k.accepted_arrival_at IS DISTINCT FROM h.arrives_at
       AND NOT (${IS_HOUR_ASKED} AND (c.phase = 'suspended' OR ${isOutsideDates('c.support_request_id')}))
       AND (h.confirmation_id IS DISTINCT FROM k.confirmation_id OR NOT (h.refused OR (h.told_to IS NOT NULL AND h.called_back_by IS NULL)))`,
    [caseRefs],
  );
}

/** Of these cases, those before departure in which whoever leads may have to hear of the conditions of others, or that they are over. */
export async function withConditionsOfOthers(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT DISTINCT k.case_ref AS "caseRef" FROM confirmation k JOIN support_case c USING (case_ref)
     WHERE k.case_ref = ANY ($1) AND c.case_ref = ANY ($1) AND c.phase <> 'departed' AND k.state = 'standing'
       AND CASE WHEN k.lead THEN k.others_conditions <> '{}' ELSE k.conditions && $2::text[] END`,
    [caseRefs, HOUR_CONDITIONS],
  );
  return rows.map(({ caseRef }) => caseRef);
}

/** Of these cases, the arrival times that a lead partner was asked for and has not accepted. */
export function unacceptedHours(tx: Tx, caseRefs: readonly string[]): Promise<{ confirmationId: string; arrivesAt: Date }[]> {
  return tx.query(
    `SELECT k.confirmation_id AS "confirmationId", h.arrives_at AS "arrivesAt" FROM arrival_hour h JOIN confirmation k USING (case_ref)
     WHERE h.case_ref = ANY ($1) AND k.case_ref = ANY ($1) AND k.lead AND k.${IS_LIVE} AND ${IS_HOUR_ASKED}
       AND h.arrives_at IS NOT NULL AND k.accepted_arrival_at IS DISTINCT FROM h.arrives_at`,
    [caseRefs],
  );
}

export async function noteConditionsOfOthers(tx: Tx, confirmationId: string, conditions: readonly string[]): Promise<void> {
  await changeOne(tx, 'UPDATE confirmation SET others_conditions = $2 WHERE confirmation_id = $1', [confirmationId, conditions]);
}

const UNANSWERED = 'refused = false, told_to = NULL, told_person = NULL, called_back_by = NULL';

/** A no, or a yes that waits for its call-back, was an answer to another question. */
export async function forgetAnswer(tx: Tx, caseRef: string): Promise<void> {
  await tx.query(`UPDATE arrival_hour SET ${UNANSWERED} WHERE case_ref = $1`, [caseRef]);
}

/** Of these cases, the first hours that were asked and not accepted. What was said is forgotten: for somebody who comes back it is asked anew. */
export function forgetFirstHours(
  tx: Tx,
  caseRefs: readonly string[],
): Promise<{ readonly caseRef: string; readonly confirmationId: string; readonly arrivesAt: Date }[]> {
  return tx.query(
    `WITH forgotten AS (
       UPDATE arrival_hour h SET ${UNANSWERED} FROM confirmation k
       WHERE h.case_ref = ANY ($1) AND k.case_ref = ANY ($1) AND k.case_ref = h.case_ref AND k.lead AND k.${IS_LIVE}
         AND h.is_first AND ${IS_HOUR_ASKED} AND h.arrives_at IS NOT NULL AND k.accepted_arrival_at IS DISTINCT FROM h.arrives_at
       RETURNING h.case_ref AS "caseRef", k.confirmation_id AS "confirmationId", h.arrives_at AS "arrivesAt")
     SELECT * FROM forgotten`,
    [caseRefs],
  );
}

/** What a partner said of the hour, and whom it told where it has no account. */
export async function noteAnswer(
  tx: Tx,
  caseRef: string,
  said: Pick<PlannedHour, 'toldTo' | 'toldPerson'> & { readonly confirmationId: string; readonly refused: boolean },
): Promise<void> {
  await changeOne(
    tx,
    `UPDATE arrival_hour SET refused = $2, told_to = $3, told_person = $4, confirmation_id = $5, called_back_by = NULL, answer_id = DEFAULT
     WHERE case_ref = $1`,
    [caseRef, said.refused, said.toldTo, said.toldPerson, said.confirmationId],
  );
}

export async function noteCallBack(tx: Tx, caseRef: string, by: string): Promise<void> {
  await changeOne(tx, 'UPDATE arrival_hour SET called_back_by = $2 WHERE case_ref = $1', [caseRef, by]);
}

/** The hour for which a promise stands; null: for none, or without conditions for the first that was planned. */
export async function acceptHour(tx: Tx, confirmationId: string, arrivesAt: Date | null): Promise<void> {
  await changeOne(tx, 'UPDATE confirmation SET accepted_arrival_at = $2, version = version + 1 WHERE confirmation_id = $1', [
    confirmationId,
    arrivesAt,
  ]);
}
