import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

/** The second is the condition of the index `planned_return_due_travelling`. */
const AMONG = { everybody: 'true', travellers: "state IN ('approved', 'suspended', 'departed', 'departed-outside')" };
export type Among = keyof typeof AMONG;

/** Returns whose time has come, locked; what somebody else is handling at this moment is passed over. */
export function takeDueReturns(
  tx: Tx,
  among: Among,
  now: Date,
  { limit, except }: Portion,
): Promise<{ returnId: string; caseRef: string }[]> {
  return tx.query(
    `SELECT return_id AS "returnId", case_ref AS "caseRef" FROM planned_return
      WHERE next_change_at <= $1 AND ${AMONG[among]} AND case_ref <> ALL ($3) ORDER BY next_change_at LIMIT $2 FOR UPDATE SKIP LOCKED`,
    [now, limit, except],
  );
}

/** Halts the families of those of them who are overdue (T-10); who is halted falls due. */
export async function holdForSilence(tx: Tx, returnIds: readonly string[]): Promise<void> {
  await tx.query('SELECT hold_for_whereabouts(id) FROM unnest($1::uuid[]) id', [returnIds]);
}

/**
 * A draft asks for nothing and sends nothing; idle for long it is erased with everything that came with it (docs/concepts/risk-review.md).
 */
export async function eraseIdleDrafts(tx: Tx, idleSince: Date, limit: number): Promise<{ returnId: string; keyId: string }[]> {
  const [rows] = await tx.query<[{ returnId: string; keyId: string }[], number]>(
    `DELETE FROM planned_return p USING (SELECT return_id, key_id FROM draft WHERE touched_at < $1 ORDER BY touched_at LIMIT $2) d
      WHERE p.return_id = d.return_id AND p.submitted_at IS NULL RETURNING p.return_id AS "returnId", d.key_id AS "keyId"`,
    [idleSince, limit],
  );
  return rows;
}
