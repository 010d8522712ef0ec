import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { approversOf } from './own-decision.queries.js';

/**
 * Throws 403 `separation-of-duties` if the caller approved the return. An approver may not end the return's holds or waive its safeguards
 * (docs/concepts/data-protection.md).
 */
export async function requireNotApprover(tx: Tx, { userId }: Caller, returnId: string, detail: string): Promise<void> {
  if (!(await approversOf(tx, returnId)).includes(userId)) return;
  throw new Problem('separation-of-duties', 403, detail, { refusals: ['own-decision'] });
}

/**
 * Throws 403 `separation-of-duties` if the caller approved or stopped the return, and so may not lift the stop
 * (docs/concepts/data-protection.md).
 */
export async function requireIndependentOfStop(tx: Tx, caller: Caller, returnId: string, stoppedBy: readonly string[] = []): Promise<void> {
  const detail = 'A stop must be lifted by a senior officer who neither approved nor stopped the return.';
  if (stoppedBy.includes(caller.userId)) throw new Problem('separation-of-duties', 403, detail, { refusals: ['own-stop'] });
  await requireNotApprover(tx, caller, returnId, detail);
}
