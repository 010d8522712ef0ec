import { FAMILY_TRACING } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Freed } from './confirmation-ending.queries.js';
import { IS_PARTNER_EXCLUDED } from './partner-exclusion.js';
import { PUBLISHED_CONFIRMATION_COLUMNS } from './interim-lead.queries.js';
import { IS_LIVE_OR_INTERIM } from './support-case.js';
import type { PublishedConfirmation } from './support-case.js';

interface Tracer {
  readonly partnerId: string;
  readonly organisation: string;
  readonly isOut: boolean;
  /**
   * Whether the partner's confirmation was relayed and has no call-back. The partner may not know the case, or may have been searching
   * before the dates moved.
   */
  readonly isUnchecked: boolean;
}

/** Returns the partners that confirmed family tracing. Includes ended confirmations, because their partners may still be searching. */
export function tracingPartners(tx: Tx, caseRef: string): Promise<Tracer[]> {
  return tx.query(
    `SELECT a.partner_id AS "partnerId", a.organisation, ${IS_PARTNER_EXCLUDED} AS "isOut",
            bool_and(a.said_by IS NOT NULL AND a.called_back_by IS NULL) AS "isUnchecked"
       FROM confirmation a WHERE a.case_ref = $1 AND $2 = ANY (a.services) GROUP BY a.case_ref, a.partner_id, a.organisation`,
    [caseRef, FAMILY_TRACING],
  );
}

/** `isTold` means that intake regards the confirmation as active. */
type Narrowed = PublishedConfirmation & { readonly validUntil: Date; readonly isTold: boolean };

/** Removes family tracing from every offer, and from the confirmations that include other services too. */
export async function removeTracing(tx: Tx, caseRef: string): Promise<{ narrowed: Narrowed[]; freed: Freed[] }> {
  const values = [caseRef, FAMILY_TRACING];
  await tx.query('UPDATE offer SET services = array_remove(services, $2) WHERE case_ref = $1 AND $2 = ANY (services)', values);
  const [narrowed] = await tx.query<[Narrowed[], number]>(
    `UPDATE confirmation k SET services = array_remove(k.services, $2), version = k.version + 1
     WHERE k.case_ref = $1 AND $2 = ANY (k.services) AND cardinality(k.services) > 1 AND ${IS_LIVE_OR_INTERIM}
     RETURNING ${PUBLISHED_CONFIRMATION_COLUMNS}, k.valid_until AS "validUntil", k.state NOT IN ('awaiting-call-back', 'moved') AS "isTold"`,
    values,
  );
  const [freed] = await tx.query<[Freed[], number]>(
    `UPDATE reservation SET released = true WHERE case_ref = $1 AND code = $2 AND NOT released
     RETURNING partner_service_id AS "serviceId", units, held_from::text AS from, held_until::text AS until`,
    values,
  );
  return { narrowed, freed };
}
