import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

/** The `travellers` condition matches the predicate of the index `planned_return_due_travelling`. */
const DUE_SCOPES = { everybody: 'true', travellers: "state IN ('approved', 'suspended', 'departed', 'departed-outside')" };
export type DueScope = keyof typeof DUE_SCOPES;

/** Locks and returns the due returns, skipping those that another transaction has locked. */
export function takeDueReturns(
  tx: Tx,
  scope: DueScope,
  now: Date,
  { limit, except }: Portion,
): Promise<{ returnId: string; caseRef: string }[]> {
  return tx.query(
    `SELECT return_id AS "returnId", case_ref AS "caseRef" FROM planned_return
      WHERE next_change_at <= $1 AND ${DUE_SCOPES[scope]} AND case_ref <> ALL ($3) ORDER BY next_change_at LIMIT $2 FOR UPDATE SKIP LOCKED`,
    [now, limit, except],
  );
}

/** Returns the earliest future time at which the state of any return changes. */
export async function nextChangeAfter(tx: Tx, now: Date): Promise<Date | null> {
  const [{ at }] = await tx.query<[{ at: Date | null }]>('SELECT min(next_change_at) AS at FROM planned_return WHERE next_change_at > $1', [
    now,
  ]);
  return at;
}

/** Places a hold on the families of persons whose arrival confirmation is overdue (T-10). Each held return becomes due. */
export async function holdForOverdueArrival(tx: Tx, returnIds: readonly string[]): Promise<void> {
  await tx.query('SELECT hold_for_whereabouts(id) FROM unnest($1::uuid[]) id', [returnIds]);
}

/** Erases long-idle drafts with all their data. A draft triggers no requests or messages (docs/concepts/risk-review.md). */
export async function eraseIdleDrafts(tx: Tx, idleSince: Date, limit: number): Promise<{ returnId: string; keyId: string }[]> {
  const [rows] = await tx.query<[{ returnId: string; keyId: string }[], number]>(
    `DELETE FROM planned_return p USING (SELECT return_id, key_id FROM draft WHERE touched_at < $1 ORDER BY touched_at LIMIT $2) d
      WHERE p.return_id = d.return_id AND p.submitted_at IS NULL RETURNING p.return_id AS "returnId", d.key_id AS "keyId"`,
    [idleSince, limit],
  );
  return rows;
}
