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
