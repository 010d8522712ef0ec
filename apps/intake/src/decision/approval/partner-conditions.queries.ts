import type { HeardConditions } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/**
 * Returns the partners' known conditions for this return and for the family's approved returns (G-14). Otherwise a child could board before
 * a condition for the parent was known.
 */
export function knownPartnerConditions(tx: Tx, returnId: string, partyId: string | null): Promise<HeardConditions[]> {
  return tx.query<HeardConditions[]>(
    `SELECT p.case_ref AS "caseRef",
            ARRAY(SELECT DISTINCT unnest(c.authority_conditions) FROM support_confirmation c WHERE c.return_id = p.return_id AND c.status = 'standing') AS conditions
       FROM (SELECT return_id, case_ref FROM planned_return WHERE return_id = $1
             UNION SELECT o.return_id, o.case_ref FROM planned_return o JOIN party f USING (party_id)
                    WHERE o.party_id = $2 AND f.kind = 'family' AND o.state = 'approved') p`,
    [returnId, partyId],
  );
}
