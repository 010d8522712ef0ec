import type { Tx } from '@safeguard/persistence';

/** A check that fails takes the approval back at once; the revision that states why follows (domain reference 3.4, consent withdrawn). */
export async function suspendApproval(
  tx: Tx,
  suspension: { returnId: string; approvalId: string; causes: readonly string[]; at: Date },
): Promise<void> {
  await tx.query(
    'INSERT INTO approval_suspension (return_id, approval_id, causes, suspended_at) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING',
    [suspension.returnId, suspension.approvalId, suspension.causes, suspension.at],
  );
}

/** Whether such a look at that person, or at anybody, failed, and no new paper has answered it. */
export async function awaitsPaper(tx: Tx, returnId: string, kind: string, personRef: string | null): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM recheck x WHERE x.return_id = $1 AND x.kind = $2 AND coalesce(x.person_ref = $3, true) AND x.recheck_id = ANY (looks_awaiting_paper($1)) LIMIT 1`,
    [returnId, kind, personRef],
  );
  return rows.length > 0;
}
