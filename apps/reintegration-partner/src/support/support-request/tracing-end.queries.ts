import { FAMILY_TRACING } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Freed } from './confirmation-ending.queries.js';
import { MUST_LET_GO } from './partner-exclusion.js';
import { TOLD } from './interim-lead.queries.js';
import { HELD } from './support-case.js';
import type { ToldPromise } from './support-case.js';

interface Tracer {
  readonly partnerId: string;
  readonly organisation: string;
  readonly isOut: boolean;
  /** Its word was taken down for it and no call-back stands: it may know no case, or have been searching before the dates moved. */
  readonly isUnchecked: boolean;
}

/** Also by promises that are over: their partners may be searching still. */
export function whoPromisedToTrace(tx: Tx, caseRef: string): Promise<Tracer[]> {
  return tx.query(
    `SELECT a.partner_id AS "partnerId", a.organisation, ${MUST_LET_GO} AS "isOut",
            bool_and(a.said_by IS NOT NULL AND a.called_back_by IS NULL) AS "isUnchecked"
       FROM confirmation a WHERE a.case_ref = $1 AND $2 = ANY (a.services) GROUP BY a.case_ref, a.partner_id, a.organisation`,
    [caseRef, FAMILY_TRACING],
  );
}

/** `isTold`: intake has it as standing. */
type Narrowed = ToldPromise & { readonly validUntil: Date; readonly isTold: boolean };

/** Out of every offer, and of the promises that hold something else too. */
export async function takeTracingOut(tx: Tx, caseRef: string): Promise<{ narrowed: Narrowed[]; freed: Freed[] }> {
  const values = [caseRef, FAMILY_TRACING];
  await tx.query('UPDATE offer SET services = array_remove(services, $2) WHERE case_ref = $1 AND $2 = ANY (services)', values);
  const [narrowed] = await tx.query<[Narrowed[], number]>(
    `UPDATE confirmation k SET services = array_remove(k.services, $2), version = k.version + 1
     WHERE k.case_ref = $1 AND $2 = ANY (k.services) AND cardinality(k.services) > 1 AND ${HELD}
     RETURNING ${TOLD}, k.valid_until AS "validUntil", k.state NOT IN ('awaiting-call-back', 'moved') AS "isTold"`,
    values,
  );
  const [freed] = await tx.query<[Freed[], number]>(
    `UPDATE reservation SET released = true WHERE case_ref = $1 AND code = $2 AND NOT released
     RETURNING partner_service_id AS "serviceId", units, held_from::text AS from, held_until::text AS until`,
    values,
  );
  return { narrowed, freed };
}
