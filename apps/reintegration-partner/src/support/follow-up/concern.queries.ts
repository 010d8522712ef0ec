import type { Tx } from '@safeguard/persistence';
import { IS_LET_GO, MUST_LET_GO } from '../support-request/partner-exclusion.js';
import { HELD } from '../support-request/support-case.js';
import type { FollowedCase } from './followed-case.js';

export async function followedCase(tx: Tx, caseRef: string): Promise<FollowedCase | undefined> {
  const rows = await tx.query<FollowedCase[]>(
    `SELECT case_ref AS "caseRef", authority, country, partner_id AS "partnerId",
            CASE WHEN stays THEN organisation END AS organisation, stays AND by_liaison AS "byLiaison"
       FROM arrival a CROSS JOIN LATERAL (SELECT NOT ${IS_LET_GO} AS stays) partner WHERE case_ref = $1`,
    [caseRef],
  );
  return rows[0];
}

/**
 * She may have left without anybody recording it. Once the days of this partner's promise have begun, its word gets a row to be kept and
 * counted on, which awaits nobody. By its own days, so that by trying it learns nothing of a later plan.
 */
export async function followUnawaited(tx: Tx, caseRef: string, partnerId: string, at: Date): Promise<FollowedCase | undefined> {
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

/** Whose word a concern is. */
export interface Reporter {
  readonly partnerId: string;
  readonly organisation: string;
  readonly byLiaison: boolean;
  /**
   * It must not come near her any more, and by trying would learn when she has left; or it has no account, and the database shows a
   * liaison nothing of its promise any more.
   */
  readonly isOut: boolean;
}

/** Who promised something for the case, the latest first: they may see what the leading partner does not. */
export function whoPromised(tx: Tx, caseRef: string): Promise<Reporter[]> {
  return tx.query<Reporter[]>(
    `SELECT a.partner_id AS "partnerId", a.organisation, o.by_liaison IS TRUE AS "byLiaison",
            ${MUST_LET_GO} OR (o.by_liaison AND a.said_by IS NULL AND o.state NOT IN ('open', 'silent', 'confirmed')) IS TRUE AS "isOut"
       FROM confirmation a LEFT JOIN offer o USING (case_ref, partner_id) WHERE a.case_ref = $1 ORDER BY a.confirmation_id DESC`,
    [caseRef],
  );
}

/** Whether the partner knows it anyway: it awaits or visits her, or still promises something there. */
export async function knowsCountry(tx: Tx, { caseRef, country }: FollowedCase, partnerId: string): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM confirmation k WHERE k.case_ref = $1 AND k.partner_id = $2 AND k.country = $3 AND ${HELD}`,
    [caseRef, partnerId, country],
  );
  return rows.length > 0;
}
