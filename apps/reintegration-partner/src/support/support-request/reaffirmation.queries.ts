import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { IS_LIVE } from './support-case.js';

export interface Doubted {
  readonly caseRef: string;
  readonly confirmationId: string;
  /** The service whose reserved places may no longer exist. */
  readonly shortOf?: string;
}

const HOLDERS = `reservation r JOIN confirmation k USING (confirmation_id) WHERE k.partner_id = ANY (ARRAY(
  SELECT partner_id FROM partner_service WHERE partner_service_id = ANY ($1))) AND k.${IS_LIVE} AND r.partner_service_id = ANY ($1) AND NOT r.released`;

/** Returns the confirmations with reservations of these services today or later. */
export function holdersOf(tx: Tx, serviceIds: readonly string[], today: string): Promise<Doubted[]> {
  return tx.query(`SELECT DISTINCT r.case_ref AS "caseRef", confirmation_id AS "confirmationId" FROM ${HOLDERS} AND r.held_until >= $2`, [
    serviceIds,
    today,
  ]);
}

/**
 * Returns the future reservations that include a day with fewer than `fewer` free places. Today's reservations are already counted apart
 * from today's number.
 */
export function shortAfter(tx: Tx, serviceId: string, fewer: number, today: string): Promise<Doubted[]> {
  return tx.query(
    `SELECT r.case_ref AS "caseRef", confirmation_id AS "confirmationId", r.partner_service_id AS "shortOf" FROM ${HOLDERS}
       AND r.held_from > $2 AND EXISTS (SELECT FROM capacity_month c, unnest(c.free, c.held) WITH ORDINALITY AS d (free, held, n)
         WHERE c.partner_service_id = r.partner_service_id AND d.held > 0 AND d.free < $3
           AND c.month + d.n::integer - 1 BETWEEN r.held_from AND r.held_until)`,
    [[serviceId], today, fewer],
  );
}

/** Marks these confirmations as in doubt. A null `answerBy` sets no new deadline. */
export async function markInDoubt(tx: Tx, rows: readonly (Doubted & { readonly answerBy: Date | null })[]): Promise<void> {
  await tx.query(
    `UPDATE confirmation k SET in_doubt = true, times_doubted = k.times_doubted + 1, short_of = array_remove(k.short_of || r."shortOf", NULL),
       reaffirm_by = least(k.reaffirm_by, r."answerBy"), due_at = least(k.due_at, r."answerBy")
     FROM jsonb_to_recordset($1::jsonb) AS r ("confirmationId" uuid, "shortOf" uuid, "answerBy" timestamptz)
     WHERE k.confirmation_id = r."confirmationId"`,
    [JSON.stringify(rows)],
  );
}

/** Returns the services in doubt among the confirmations that intake regards as active. Intake is not notified of doubts. */
export async function servicesInDoubt(tx: Tx, caseRef: string): Promise<ServiceCode[]> {
  const rows = await tx.query<{ code: ServiceCode }[]>(
    `SELECT DISTINCT unnest(services) AS code FROM confirmation WHERE case_ref = $1 AND state = 'standing' AND in_doubt ORDER BY 1`,
    [caseRef],
  );
  return rows.map(({ code }) => code);
}

/** Returns the authority's returns that cannot be approved or depart until a partner reaffirms. It must run as the system. */
export async function casesInDoubt(tx: Tx, authority: string): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT DISTINCT case_ref AS "caseRef" FROM confirmation k JOIN support_case c USING (case_ref)
      WHERE k.state = 'standing' AND k.in_doubt AND c.authority = $1 AND c.phase <> 'departed'`,
    [authority],
  );
  return rows.map(({ caseRef }) => caseRef);
}
