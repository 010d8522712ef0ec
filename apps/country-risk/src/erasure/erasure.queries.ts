import { FACTS_LEFT_UNLINKED } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export async function reduceReviews(tx: Tx, caseRefs: readonly string[], left: LeftOfCase, at: Date): Promise<void> {
  await tx.query('SELECT reduce_reviews($1, $2, $3, $4)', [caseRefs, left, FACTS_LEFT_UNLINKED, at]);
}

/** Whatever else is left: intake keeps that there was harm and when, so a mark would give a rare case its country back. */
export async function forgetIncidents(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query('DELETE FROM harm_report WHERE case_ref = ANY ($1)', [caseRefs]);
  await tx.query('DELETE FROM taken_to WHERE case_ref = ANY ($1)', [caseRefs]);
}
