import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { ReviewedCase, LinkedCase } from './linked-case.js';

export function relatedFiles(tx: Tx, returnId: string): Promise<LinkedCase[]> {
  return tx.query<LinkedCase[]>(
    `SELECT f.file_ref AS "fileRef", f.relation, f.authority, f.case_ref AS "caseRef", f.outcome, f.questions, f.named FROM linked_case_summaries($1) f`,
    [returnId],
  );
}

/** Whether further linked cases await review besides those shown. */
export async function hasFurtherFiles(tx: Tx, returnId: string, shown: readonly LinkedCase[]): Promise<boolean> {
  const refs = shown.map(({ fileRef }) => fileRef);
  const [{ further }] = await tx.query<[{ further: boolean }]>('SELECT has_more_unreviewed_links($1, $2) AS further', [returnId, refs]);
  return further;
}

/** Returns the active holds for linked cases. A hold is active again if the action that ended it is retracted. */
export async function activeLinkedCaseHolds(
  tx: Tx,
  returnIds: readonly string[],
): Promise<{ readonly returnId: string; readonly stopId: string }[]> {
  return tx.query(
    `SELECT s.return_id AS "returnId", s.stop_id AS "stopId" FROM stop s
      WHERE s.return_id = ANY ($1::uuid[]) AND s.cause = 'same-person'
        AND NOT EXISTS (SELECT FROM stop_end e WHERE e.stop_id = s.stop_id
                          AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = s.return_id AND a.retracts = e.act_id))`,
    [returnIds],
  );
}

/** Returns whether this account, or another account of the same person, registered the return. */
export async function isRegisteredBy(tx: Tx, returnId: string, userId: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM act WHERE return_id = $1 AND kind = 'submit' AND (recorded_by = $2 OR is_same_person(recorded_by, $2))`,
    [returnId, userId],
  );
  return rows.length > 0;
}

export async function insertFileReviews(
  tx: Tx,
  of: { readonly returnId: string; readonly actId: string; readonly userId: string; readonly at: Date },
  files: readonly ReviewedCase[],
): Promise<void> {
  await tx.query(
    `INSERT INTO earlier_file_review (file_ref, return_id, outcome, shown, reviewed_by, reviewed_at, act_id)
     SELECT f.file_ref, $1, f.outcome, f.shown, $2, $3, $4 FROM unnest($5::uuid[], $6::text[], $7::text[]) AS f (file_ref, outcome, shown)`,
    [
      of.returnId,
      of.userId,
      of.at,
      of.actId,
      files.map(({ fileRef }) => fileRef),
      files.map(({ outcome }) => outcome),
      files.map(({ questions }) => questions),
    ],
  );
}

/** Returns the first batch of actions with ids after `afterId`, up to `lastId`. */
export function actsBetween(
  tx: Tx,
  afterId: string,
  lastId: string,
  { limit, except }: Portion,
): Promise<{ actId: string; returnId: string; caseRef: string }[]> {
  return tx.query(
    `SELECT a.act_id AS "actId", a.return_id AS "returnId", p.case_ref AS "caseRef" FROM act a JOIN planned_return p USING (return_id)
      WHERE a.act_id > $1 AND a.act_id <= $2 AND p.case_ref <> ALL ($4) ORDER BY a.act_id LIMIT $3`,
    [afterId, lastId, limit, except],
  );
}

/** Returns the start time of the last completed rescan. */
export async function lastRescanStart(tx: Tx): Promise<Date> {
  const [{ at }] = await tx.query<[{ at: Date }]>('SELECT begun_at AS at FROM second_look');
  return at;
}

export async function recordRescan(tx: Tx, begunAt: Date): Promise<void> {
  await tx.query('UPDATE second_look SET begun_at = $1', [begunAt]);
}

/**
 * Repeats the search for linked cases of these returns, because concurrent registrations cannot detect each other. Returns the number of
 * returns put on hold.
 */
export async function linkAndHoldCases(tx: Tx, returnIds: readonly string[]): Promise<number> {
  const rows = await tx.query<{ held: number }[]>('SELECT link_and_hold_cases($1) AS held', [returnIds]);
  return rows[0]?.held ?? 0;
}

/**
 * Returns the cases of the same family group or the same people, under any authority. Returns none for a case that the caller may not see.
 */
export async function relatedCases(tx: Tx, caseRef: string, limit: number): Promise<string[]> {
  const rows = await tx.query<{ ref: string }[]>(
    'SELECT ref FROM planned_return p CROSS JOIN related_cases(p.return_id) ref WHERE p.case_ref = $1 LIMIT $2',
    [caseRef, limit],
  );
  return rows.map(({ ref }) => ref);
}

/** Returns the related cases (same family group or same people) by return id, for returns that this transaction has written. */
export async function relatedCasesOfEach(tx: Tx, returnIds: readonly string[], limit: number): Promise<Map<string, string[]>> {
  const rows = await tx.query<{ id: string; refs: string[] }[]>(
    'SELECT id, ARRAY(SELECT related_cases(id) LIMIT $2) AS refs FROM unnest($1::uuid[]) id',
    [returnIds, limit],
  );
  return new Map(rows.map(({ id, refs }) => [id, refs]));
}
