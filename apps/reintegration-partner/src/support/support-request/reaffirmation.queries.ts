import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { IS_LIVE } from './support-case.js';

export interface Doubted {
  readonly caseRef: string;
  readonly confirmationId: string;
  /** The service of which it holds places that may not be there. */
  readonly shortOf?: string;
}

const HOLDERS = `reservation r JOIN confirmation k USING (confirmation_id) WHERE k.partner_id = ANY (ARRAY(
  SELECT partner_id FROM partner_service WHERE partner_service_id = ANY ($1))) AND k.${IS_LIVE} AND r.partner_service_id = ANY ($1) AND NOT r.released`;

/** Who holds these services today or later. */
export function holdersOf(tx: Tx, serviceIds: readonly string[], today: string): Promise<Doubted[]> {
  return tx.query(`SELECT DISTINCT r.case_ref AS "caseRef", confirmation_id AS "confirmationId" FROM ${HOLDERS} AND r.held_until >= $2`, [
    serviceIds,
    today,
  ]);
}

/** Who is to come for a day that has not so many free places to lose. What is held today was counted besides today's number. */
export function shortAfter(tx: Tx, serviceId: string, fewer: number, today: string): Promise<Doubted[]> {
  return tx.query(
    `SELECT r.case_ref AS "caseRef", confirmation_id AS "confirmationId", r.partner_service_id AS "shortOf" FROM ${HOLDERS}
       AND r.held_from > $2 AND EXISTS (SELECT FROM capacity_month c, unnest(c.free, c.held) WITH ORDINALITY AS d (free, held, n)
         WHERE c.partner_service_id = r.partner_service_id AND d.held > 0 AND d.free < $3
           AND c.month + d.n::integer - 1 BETWEEN r.held_from AND r.held_until)`,
    [[serviceId], today, fewer],
  );
}

/** `answerBy` null: it gets no new deadline. */
export async function markInDoubt(tx: Tx, rows: readonly (Doubted & { readonly answerBy: Date | null })[]): Promise<void> {
  await tx.query(
    `UPDATE confirmation k SET in_doubt = true, times_doubted = k.times_doubted + 1, short_of = array_remove(k.short_of || r."shortOf", NULL),
       reaffirm_by = least(k.reaffirm_by, r."answerBy"), due_at = least(k.due_at, r."answerBy")
     FROM jsonb_to_recordset($1::jsonb) AS r ("confirmationId" uuid, "shortOf" uuid, "answerBy" timestamptz)
     WHERE k.confirmation_id = r."confirmationId"`,
    [JSON.stringify(rows)],
  );
}

/** Of promises that intake takes to stand: it hears of no doubt. */
export async function servicesInDoubt(tx: Tx, caseRef: string): Promise<ServiceCode[]> {
  const rows = await tx.query<{ code: ServiceCode }[]>(
    `SELECT DISTINCT unnest(services) AS code FROM confirmation WHERE case_ref = $1 AND state = 'standing' AND in_doubt ORDER BY 1`,
    [caseRef],
  );
  return rows.map(({ code }) => code);
}
