import type { Tx } from '@safeguard/persistence';
import { ApprovalSuspension } from './approval-suspension.entity.js';
import type { CaseSnapshot } from './case-snapshot.js';

/** Suspends the case's approval at once, if it has one. An earlier suspension keeps its causes. */
export async function suspendApproval(tx: Tx, { returnId, approval }: CaseSnapshot, causes: string[], at: Date): Promise<void> {
  if (approval === null) return;
  const row = { returnId, approvalId: approval.approvalId, causes, suspendedAt: at };
  await tx.getRepository(ApprovalSuspension).createQueryBuilder().insert().values(row).orIgnore().execute();
}
