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

/** Whether a look at that person, or at anybody, failed and no such paper came since. */
export async function failsUnanswered(
  tx: Tx,
  returnId: string,
  look: { readonly kind: string; readonly personRef: string | null },
  paper: string,
): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM recheck x WHERE x.return_id = $1 AND x.kind = $2 AND x.outcome = 'fails' AND coalesce(x.person_ref = $3, true)
        AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = $1 AND a.retracts = x.act_id) AND NOT $4 = ANY (papers_since($1, x.checked_at)) LIMIT 1`,
    [returnId, look.kind, look.personRef, paper],
  );
  return rows.length > 0;
}
