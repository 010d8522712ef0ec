import type { Tx } from '@safeguard/persistence';
import type { PersonalAct } from '@safeguard/contracts';
import type { IdentityAccessView } from './identity-access.dto.js';

/** Returns all users' accesses to the cases of the caller's organisation, newest first. */
export function accessesOf(tx: Tx, acts: readonly PersonalAct[], before: string | null, limit: number): Promise<IdentityAccessView[]> {
  return tx.query<IdentityAccessView[]>(
    'SELECT entry, at, action, actor, organisation, roles, case_ref AS "caseRef", purpose, transfer_ground AS "transferGround" FROM accesses_to_cases($1, $2, $3)',
    [acts, before, limit],
  );
}
