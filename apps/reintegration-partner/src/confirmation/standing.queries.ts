import type { Tx } from '@safeguard/persistence';
import { MUST_LET_GO } from '../support-request/must-let-go.js';

/**
 * Of all who were merely asked only those that said they have a conflict: to be offered a case is not to have written about the person.
 * A promise in a `related` case counts as one in this: its papers are filed again on her next file.
 */
export async function partnersOut(tx: Tx, caseRef: string, related: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ partnerId: string }[]>(
    `SELECT a.partner_id AS "partnerId"
       FROM (SELECT case_ref, unnest(barred_partners) AS partner_id FROM support_case WHERE case_ref = $1
             UNION SELECT $1, partner_id FROM confirmation WHERE case_ref = ANY ($2)
             UNION SELECT case_ref, partner_id FROM offer WHERE case_ref = $1 AND decline_reason = 'conflict-of-interest') a
      WHERE ${MUST_LET_GO}`,
    [caseRef, [caseRef, ...related]],
  );
  return rows.map(({ partnerId }) => partnerId);
}
