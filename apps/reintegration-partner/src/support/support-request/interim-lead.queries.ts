import type { DeclineReason } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { IS_LIVE } from './support-case.js';
import type { ConfirmationRow, ToldPromise } from './support-case.js';

/*
 * Somebody abroad keeps the partner they have until another one leads, also when its promise counts no more. Meanwhile that partner sees the
 * case. Its promise is over, holds nothing and covers nothing: its validity ended with it (`valid_until = ended_at`) until it is let go.
 */

/** Of `confirmation k`: a `ToldPromise`. */
export const TOLD = `k.confirmation_id AS "confirmationId", k.version, k.case_ref AS "caseRef", k.support_request_id AS "requestId", k.revision,
       k.partner_id AS "partnerId", k.organisation, k.services, k.covers_from::text AS "coversFrom", k.covers_to::text AS "coversTo", k.country,
       k.region, k.lead, k.conditions, k.others_conditions AS "othersConditions",
       k.accepted_arrival_at AS "acceptedArrivalAt", k.site_id AS "siteId"`;

/** Of promises that ended at this moment, those whose partner stays; their validity ends now. */
export async function goOnWithout(tx: Tx, ended: readonly string[], abroad: readonly string[], at: Date): Promise<ToldPromise[]> {
  if (ended.length === 0 || abroad.length === 0) return [];
  const [rows] = await tx.query<[ToldPromise[], number]>(
    `UPDATE confirmation k SET version = k.version + 1, valid_until = k.ended_at FROM arrival a
     WHERE k.confirmation_id = ANY ($1) AND k.case_ref = ANY ($2) AND k.ended_at = $3
       AND a.case_ref = k.case_ref AND a.partner_id = k.partner_id AND a.state <> 'called-off'
     RETURNING ${TOLD}`,
    [ended, abroad, at],
  );
  return rows;
}

/** Whoever looks after somebody abroad sees the case, whatever became of its offer. */
export async function showToWhoStays(tx: Tx, abroad: readonly string[]): Promise<void> {
  if (abroad.length === 0) return;
  await tx.query(
    `UPDATE offer o SET state = 'confirmed', decline_reason = coalesce(o.decline_reason, (SELECT k.end_reason FROM confirmation k
         WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.state = 'withdrawn' ORDER BY k.ended_at DESC LIMIT 1))
     FROM arrival a WHERE a.case_ref = ANY ($1) AND a.state <> 'called-off' AND o.case_ref = a.case_ref AND o.partner_id = a.partner_id
       AND o.state NOT IN ('open', 'silent', 'confirmed')`,
    [abroad],
  );
}

export interface LetGo {
  readonly caseRef: string;
  /** null: whoever it is. */
  readonly partnerId: string | null;
}

type Over = Pick<ConfirmationRow, 'confirmationId' | 'version' | 'requestId' | 'partnerId' | 'services'> & {
  readonly caseRef: string;
  readonly withdrawn: DeclineReason | null;
};

/** These partners stay no longer: they see nothing of the case but what they still promise. Answers the promises that had gone on. */
export async function letGo(tx: Tx, partners: readonly LetGo[], at: Date): Promise<Over[]> {
  if (partners.length === 0) return [];
  const rows = JSON.stringify(partners);
  await tx.query(
    `UPDATE offer o SET state = CASE WHEN o.decline_reason IS NULL THEN 'released' ELSE 'withdrawn' END
     FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "partnerId" uuid)
     WHERE o.case_ref = r."caseRef" AND o.partner_id = coalesce(r."partnerId", o.partner_id) AND o.state = 'confirmed'
       AND NOT EXISTS (SELECT FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.${IS_LIVE})`,
    [rows],
  );
  const [over] = await tx.query<[Over[], number]>(
    `UPDATE confirmation k SET version = k.version + 1, ended_at = $2 FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "partnerId" uuid)
     WHERE k.case_ref = r."caseRef" AND k.partner_id = coalesce(r."partnerId", k.partner_id) AND k.lead AND NOT k.${IS_LIVE}
       AND k.valid_until = k.ended_at
     RETURNING k.confirmation_id AS "confirmationId", k.version - 1 AS version, k.case_ref AS "caseRef", k.support_request_id AS "requestId",
       k.partner_id AS "partnerId", k.services, CASE WHEN k.state = 'withdrawn' THEN k.end_reason END AS withdrawn`,
    [rows, at],
  );
  return over;
}
