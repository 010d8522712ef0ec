import type { Tx } from '@safeguard/persistence';
import { IS_CALLED_OFF_AND_EXCLUDED, IS_PARTNER_EXCLUDED } from '../support-request/partner-exclusion.js';
import { IS_LIVE_OR_INTERIM } from '../support-request/support-case.js';
import type { FollowedCase } from './followed-case.js';

export async function followedCase(tx: Tx, caseRef: string): Promise<FollowedCase | undefined> {
  const rows = await tx.query<FollowedCase[]>(
    `SELECT case_ref AS "caseRef", authority, country, partner_id AS "partnerId",
            CASE WHEN stays THEN organisation END AS organisation, stays AND by_liaison AS "byLiaison"
       FROM arrival a CROSS JOIN LATERAL (SELECT NOT ${IS_CALLED_OFF_AND_EXCLUDED} AS stays) partner WHERE case_ref = $1`,
    [caseRef],
  );
  return rows[0];
}

/**
 * Creates an arrival row with no expected arrival, because the person may have left unrecorded and the report must be stored and numbered.
 * This partner's own confirmed dates must have begun, so that an attempt to report reveals nothing about a later plan.
 */
export async function followUnrecordedDeparture(tx: Tx, caseRef: string, partnerId: string, at: Date): Promise<FollowedCase | undefined> {
  await tx.query(
    `INSERT INTO arrival (case_ref, authority, country, departed_at, outside, more_follow_ups, monitoring_declined, state)
     SELECT c.case_ref, c.authority, r.country, $3, false, false, false, 'called-off' FROM support_case c JOIN support_request r USING (support_request_id)
      WHERE c.case_ref = $1 AND r.host IS NULL AND EXISTS (
        SELECT FROM confirmation k WHERE k.case_ref = $1 AND k.partner_id = $2 AND k.covers_from <= ($3::timestamptz AT TIME ZONE 'UTC')::date)
     ON CONFLICT DO NOTHING`,
    [caseRef, partnerId, at],
  );
  return followedCase(tx, caseRef);
}

/** The partner that reports a concern. */
export interface Reporter {
  readonly partnerId: string;
  readonly organisation: string;
  readonly byLiaison: boolean;
  /**
   * Whether the partner is excluded from the case, in which case an attempt to report must not reveal the departure. Also true if the
   * partner has no account and the database no longer shows its confirmation to a liaison.
   */
  readonly isOut: boolean;
}

/** Returns the partners that confirmed support for the case, latest first. They may notice what the lead partner does not. */
export function confirmingPartners(tx: Tx, caseRef: string): Promise<Reporter[]> {
  return tx.query<Reporter[]>(
    `SELECT a.partner_id AS "partnerId", a.organisation, o.by_liaison IS TRUE AS "byLiaison",
            ${IS_PARTNER_EXCLUDED} OR (o.by_liaison AND a.said_by IS NULL AND o.state NOT IN ('open', 'silent', 'confirmed')) IS TRUE AS "isOut"
       FROM confirmation a LEFT JOIN offer o USING (case_ref, partner_id) WHERE a.case_ref = $1 ORDER BY a.confirmation_id DESC`,
    [caseRef],
  );
}

/** Whether the partner already knows the country, because it expects or visits the person, or still has a confirmation there. */
export async function knowsCountry(tx: Tx, { caseRef, country }: FollowedCase, partnerId: string): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM confirmation k WHERE k.case_ref = $1 AND k.partner_id = $2 AND k.country = $3 AND ${IS_LIVE_OR_INTERIM}`,
    [caseRef, partnerId, country],
  );
  return rows.length > 0;
}
