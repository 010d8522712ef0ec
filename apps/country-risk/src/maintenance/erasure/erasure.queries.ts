import { FACTS_KEPT_AFTER_ERASURE } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export async function reduceReviews(tx: Tx, caseRefs: readonly string[], left: LeftOfCase, at: Date): Promise<void> {
  await tx.query('SELECT reduce_reviews($1, $2, $3, $4)', [caseRefs, left, FACTS_KEPT_AFTER_ERASURE, at]);
}

/**
 * Deletes incidents at every level of erasure. Intake keeps the fact and time of harm, so an incident row could reveal the country of a
 * rare case.
 */
export async function deleteIncidents(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query('DELETE FROM harm_report WHERE case_ref = ANY ($1)', [caseRefs]);
  await tx.query('DELETE FROM taken_to WHERE case_ref = ANY ($1)', [caseRefs]);
}
