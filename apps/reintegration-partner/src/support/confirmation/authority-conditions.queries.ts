import { AUTHORITY_CONDITIONS } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export interface ConditionalConfirmation {
  readonly caseRef: string;
  readonly conditions: readonly string[];
}

/** Returns these cases' active confirmations that have conditions for the authority. */
export function conditionalConfirmations(tx: Tx, caseRefs: readonly string[]): Promise<ConditionalConfirmation[]> {
  return tx.query<ConditionalConfirmation[]>(
    `SELECT k.case_ref AS "caseRef", k.conditions FROM confirmation k
     WHERE k.case_ref = ANY ($1) AND k.state = 'standing' AND k.conditions && $2::text[]`,
    [caseRefs, AUTHORITY_CONDITIONS],
  );
}

/** Increments the confirmations' versions, because intake stores a confirmation only if its version is higher than the stored version. */
export async function raiseVersions(tx: Tx, confirmationIds: readonly string[]): Promise<void> {
  await tx.query('UPDATE confirmation SET version = version + 1 WHERE confirmation_id = ANY ($1)', [confirmationIds]);
}
