import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { AnswerTimes } from './answer-times.js';

/** Sets when the provisional requests of these cases are sent. Null means that they are no longer provisional. */
export async function scheduleSending(tx: Tx, caseRefs: readonly string[], sendAt: Date | null): Promise<void> {
  if (caseRefs.length > 0) await tx.query('UPDATE support_case SET send_at = $2 WHERE case_ref = ANY ($1)', [caseRefs, sendAt]);
}

/** Returns a batch of cases whose provisional request has been unchanged for long enough. */
export function dueProvisionalCases(tx: Tx, at: Date, { limit, except }: Portion): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    'SELECT case_ref AS "caseRef" FROM support_case WHERE send_at <= $1 AND case_ref <> ALL ($3) ORDER BY send_at LIMIT $2',
    [at, limit, except],
  );
}

/**
 * Locks the cases, and returns those with a provisional request that is due by `until`. If `until` is null, it returns every case with a
 * provisional request.
 */
export async function lockProvisional(tx: Tx, caseRefs: readonly string[], until: Date | null): Promise<string[]> {
  if (caseRefs.length === 0) return [];
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT case_ref AS "caseRef" FROM support_case WHERE case_ref = ANY ($1) AND send_at <= coalesce($2::timestamptz, 'infinity')
     ORDER BY case_ref FOR UPDATE`,
    [caseRefs, until],
  );
  return rows.map(({ caseRef }) => caseRef);
}

export interface ReadyRevision {
  readonly caseRef: string;
  readonly authority: string;
  readonly revision: number;
}

/**
 * Records the revisions that lack nothing but support, even if their facts have not arrived yet. Returns the cases that are provisional.
 */
export async function recordReady(tx: Tx, ready: readonly ReadyRevision[]): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string; provisional: boolean }[]>(
    `INSERT INTO support_case AS c (case_ref, authority, ready_revision)
     SELECT r."caseRef", r.authority, r.revision FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, authority text, revision integer)
     WHERE NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = r."caseRef") ORDER BY r."caseRef"
     ON CONFLICT (case_ref) DO UPDATE SET ready_revision = excluded.ready_revision WHERE excluded.ready_revision > c.ready_revision
     RETURNING case_ref AS "caseRef", send_at IS NOT NULL AS provisional`,
    [JSON.stringify(ready.map(({ caseRef, authority, revision }) => ({ caseRef, authority, revision })))],
  );
  return rows.filter(({ provisional }) => provisional).map(({ caseRef }) => caseRef);
}

/** Ends the provisional state. A partner that has already confirmed is scheduled to be notified of what has changed since. */
export async function markSent(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
  await tx.query(
    `WITH cases AS (UPDATE support_case SET send_at = NULL, request_version = request_version + 1 WHERE case_ref = ANY ($1)
         RETURNING support_request_id),
       confirmed AS (UPDATE offer SET notify_at = $2 WHERE case_ref = ANY ($1) AND state = 'confirmed')
     UPDATE support_request SET provisional = false WHERE support_request_id IN (TABLE cases)`,
    [caseRefs, at],
  );
}

/** Starts the reply period (T-04) for these offers. */
export async function startDeadlines(tx: Tx, offers: readonly (AnswerTimes & { readonly offerId: string })[], at: Date): Promise<void> {
  await tx.query(
    `UPDATE offer o SET offered_at = $2, open_since = NULL, due_at = r."remindAt", answer_due_at = r."answerDueAt"
     FROM jsonb_to_recordset($1::jsonb) AS r ("offerId" uuid, "remindAt" timestamptz, "answerDueAt" timestamptz) WHERE o.offer_id = r."offerId"`,
    [JSON.stringify(offers), at],
  );
}
