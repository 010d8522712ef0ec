import { AUTHORITY_CONDITIONS } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** The condition of its index too. */
const UNTOLD = `NOT conditions_told AND state = 'standing' AND conditions <> '{}'`;

export async function casesWithUntoldConditions(tx: Tx, limit: number): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string }[]>(`SELECT DISTINCT case_ref AS "caseRef" FROM confirmation WHERE ${UNTOLD} LIMIT $1`, [
    limit,
  ]);
  return rows.map(({ caseRef }) => caseRef);
}

export async function markConditionsTold(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(`UPDATE confirmation SET conditions_told = true WHERE case_ref = ANY ($1) AND ${UNTOLD}`, [caseRefs]);
}

export interface PromiseOnConditions {
  readonly caseRef: string;
  readonly isApproved: boolean;
  readonly conditions: readonly string[];
}

/** Of these cases, the promises that stand and ask something of the authority. */
export function promisesOnConditions(tx: Tx, caseRefs: readonly string[]): Promise<PromiseOnConditions[]> {
  return tx.query<PromiseOnConditions[]>(
    `SELECT k.case_ref AS "caseRef", c.phase = 'approved' AS "isApproved", k.conditions FROM confirmation k JOIN support_case c USING (case_ref)
     WHERE k.case_ref = ANY ($1) AND c.case_ref = ANY ($1) AND k.state = 'standing' AND k.conditions && $2::text[]`,
    [caseRefs, AUTHORITY_CONDITIONS],
  );
}

/** Intake keeps only what has a higher version than it knows. */
export async function raiseVersions(tx: Tx, confirmationIds: readonly string[]): Promise<void> {
  await tx.query('UPDATE confirmation SET version = version + 1 WHERE confirmation_id = ANY ($1)', [confirmationIds]);
}
