import type { Tx } from '@safeguard/persistence';
import type { ConfirmingPartner } from './receivers.js';
import type { ReceptionStatus } from './reception-terms.js';

/** Returns the confirmations for the current destination, the lead partner's first. */
export function confirmingPartners(tx: Tx, caseRefs: readonly string[]): Promise<(ConfirmingPartner & { readonly caseRef: string })[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", c.confirmation_id AS "confirmationId", c.partner_id AS "partnerId", c.organisation, c.services, c.lead,
            c.by_liaison IS NOT TRUE AS "hasAccount"
       FROM planned_return p JOIN return_revision v USING (return_id, revision) JOIN support_confirmation c USING (return_id)
      WHERE p.case_ref = ANY ($1) AND c.status = 'standing' AND c.country = v.destination_country
      ORDER BY c.lead DESC, c.received_at DESC`,
    [caseRefs],
  );
}

export async function receptionStatus(tx: Tx, returnId: string, journeyId: string): Promise<ReceptionStatus> {
  const [status] = await tx.query<[ReceptionStatus]>(
    `SELECT receiver_answer($1, $2) AS state, partners_to_call($1, $2)::text[] AS "toCall",
            (SELECT to_accept FROM journey_return WHERE return_id = $1 AND journey_id = $2 ORDER BY version DESC LIMIT 1) AS "toAccept"`,
    [returnId, journeyId],
  );
  return status;
}

export async function partnerMayKnow(tx: Tx, returnId: string): Promise<boolean> {
  const [{ may }] = await tx.query<[{ may: boolean }]>('SELECT partner_may_know($1, NULL) AS may', [returnId]);
  return may;
}
