import type { HeardConditions } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Of this return and of its family's approved ones: a child would be through the gate before its mother's conditions were heard of (G-14). */
export function heardConditions(tx: Tx, returnId: string, partyId: string | null): Promise<HeardConditions[]> {
  return tx.query<HeardConditions[]>(
    `SELECT p.case_ref AS "caseRef",
            ARRAY(SELECT DISTINCT unnest(c.authority_conditions) FROM support_confirmation c WHERE c.return_id = p.return_id AND c.status = 'standing') AS conditions
       FROM (SELECT return_id, case_ref FROM planned_return WHERE return_id = $1
             UNION SELECT o.return_id, o.case_ref FROM planned_return o JOIN party f USING (party_id)
                    WHERE o.party_id = $2 AND f.kind = 'family' AND o.state = 'approved') p`,
    [returnId, partyId],
  );
}
