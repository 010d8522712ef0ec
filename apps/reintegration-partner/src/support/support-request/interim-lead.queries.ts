import type { DeclineReason } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { IS_LIVE } from './support-case.js';
import type { ConfirmationRow, PublishedConfirmation } from './support-case.js';

/*
 * A departed person keeps their lead partner until another takes over, even if its confirmation no longer counts. This interim lead still
 * sees the case. Its confirmation reserves and covers nothing, and is marked by `valid_until = ended_at` until the partner is released.
 */

/** The columns of `confirmation k` that form a `PublishedConfirmation`. */
export const PUBLISHED_CONFIRMATION_COLUMNS = `k.confirmation_id AS "confirmationId", k.version, k.case_ref AS "caseRef", k.support_request_id AS "requestId", k.revision,
       k.partner_id AS "partnerId", k.organisation, k.services, k.covers_from::text AS "coversFrom", k.covers_to::text AS "coversTo", k.country,
       k.region, k.lead, k.conditions, k.others_conditions AS "othersConditions",
       k.accepted_arrival_at AS "acceptedArrivalAt", k.site_id AS "siteId"`;

/** Finds the just-ended confirmations whose partner continues as interim lead, ends their validity now and returns them. */
export async function markInterimLeads(
  tx: Tx,
  ended: readonly string[],
  abroad: readonly string[],
  at: Date,
): Promise<PublishedConfirmation[]> {
  if (ended.length === 0 || abroad.length === 0) return [];
  const [rows] = await tx.query<[PublishedConfirmation[], number]>(
    `UPDATE confirmation k SET version = k.version + 1, valid_until = k.ended_at FROM arrival a
     WHERE k.confirmation_id = ANY ($1) AND k.case_ref = ANY ($2) AND k.ended_at = $3
       AND a.case_ref = k.case_ref AND a.partner_id = k.partner_id AND a.state <> 'called-off'
     RETURNING ${PUBLISHED_CONFIRMATION_COLUMNS}`,
    [ended, abroad, at],
  );
  return rows;
}

/** Lets the partner that looks after a departed person see the case, whatever the state of its offer. */
export async function showToInterimLeads(tx: Tx, abroad: readonly string[]): Promise<void> {
  if (abroad.length === 0) return;
  await tx.query(
    `UPDATE offer o SET state = 'confirmed', decline_reason = coalesce(o.decline_reason, (SELECT k.end_reason FROM confirmation k
         WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.state = 'withdrawn' ORDER BY k.ended_at DESC LIMIT 1))
     FROM arrival a WHERE a.case_ref = ANY ($1) AND a.state <> 'called-off' AND o.case_ref = a.case_ref AND o.partner_id = a.partner_id
       AND o.state NOT IN ('open', 'silent', 'confirmed')`,
    [abroad],
  );
}

export interface InterimLeadRef {
  readonly caseRef: string;
  /** Null means any partner. */
  readonly partnerId: string | null;
}

type ReleasedConfirmation = Pick<ConfirmationRow, 'confirmationId' | 'version' | 'requestId' | 'partnerId' | 'services'> & {
  readonly caseRef: string;
  readonly withdrawn: DeclineReason | null;
};

/**
 * Releases these interim leads, which then see the case only through any remaining confirmation. Returns the confirmations that they had
 * continued.
 */
export async function endInterimLeads(tx: Tx, partners: readonly InterimLeadRef[], at: Date): Promise<ReleasedConfirmation[]> {
  if (partners.length === 0) return [];
  const rows = JSON.stringify(partners);
  await tx.query(
    `UPDATE offer o SET state = CASE WHEN o.decline_reason IS NULL THEN 'released' ELSE 'withdrawn' END
     FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "partnerId" uuid)
     WHERE o.case_ref = r."caseRef" AND o.partner_id = coalesce(r."partnerId", o.partner_id) AND o.state = 'confirmed'
       AND NOT EXISTS (SELECT FROM confirmation k WHERE k.case_ref = o.case_ref AND k.partner_id = o.partner_id AND k.${IS_LIVE})`,
    [rows],
  );
  const [over] = await tx.query<[ReleasedConfirmation[], number]>(
    `UPDATE confirmation k SET version = k.version + 1, ended_at = $2 FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, "partnerId" uuid)
     WHERE k.case_ref = r."caseRef" AND k.partner_id = coalesce(r."partnerId", k.partner_id) AND k.lead AND NOT k.${IS_LIVE}
       AND k.valid_until = k.ended_at
     RETURNING k.confirmation_id AS "confirmationId", k.version - 1 AS version, k.case_ref AS "caseRef", k.support_request_id AS "requestId",
       k.partner_id AS "partnerId", k.services, CASE WHEN k.state = 'withdrawn' THEN k.end_reason END AS withdrawn`,
    [rows, at],
  );
  return over;
}
