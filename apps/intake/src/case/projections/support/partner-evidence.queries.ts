import type { PartnerOut } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** SQL condition on `evidence e`: a partner's favourable record that was not retracted. */
const IS_PARTNER_EVIDENCE = `e.issuer_role = 'partner' AND e.outcome = 'favourable'
  AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)`;

export interface PartnerEvidence {
  readonly caseRef: string;
  /** Null if the record names no partner. */
  readonly partnerId: string | null;
}

/**
 * Returns the partners whose evidence a case relies on. This includes records that address an adverse finding in a `related` case, because
 * that case may never be signed again.
 */
export function partnerEvidenceOf(tx: Tx, caseRef: string, related: readonly string[]): Promise<PartnerEvidence[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", paper.issuer_partner_id AS "partnerId" FROM planned_return p CROSS JOIN LATERAL (
       SELECT DISTINCT e.issuer_partner_id FROM evidence e
        WHERE e.return_id = p.return_id AND ${IS_PARTNER_EVIDENCE} AND (p.case_ref = $1 OR e.kind IN (
          SELECT found.kind FROM evidence found WHERE found.return_id = p.return_id AND found.outcome = 'adverse'))) paper
      WHERE p.case_ref = ANY ($2)`,
    [caseRef, [caseRef, ...related]],
  );
}

/**
 * Returns the cases whose evidence names one of these partners, and decided returns to the partner's country whose partner evidence names
 * no issuer. Other cases are checked at their next signature. Skips cases that have already recorded the exclusion, or that will record it
 * when the partner's confirmation ends.
 */
export function casesRelyingOn(
  tx: Tx,
  exclusions: readonly PartnerOut[],
): Promise<{ caseRef: string; partnerIds: string[]; at: string }[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", ARRAY[o.partner_id] AS "partnerIds", o.at
       FROM unnest($1::uuid[], $2::text[], $3::text[]) AS o (partner_id, country, at),
       LATERAL (SELECT e.return_id FROM evidence e WHERE e.issuer_partner_id = o.partner_id AND ${IS_PARTNER_EVIDENCE}
                UNION SELECT return_id FROM planned_return decided JOIN return_revision v USING (return_id, revision)
                       WHERE decided.state IN ('approved', 'suspended') AND v.destination_country = o.country AND EXISTS (
                         SELECT FROM evidence e WHERE e.return_id = decided.return_id AND e.issuer_partner_id IS NULL AND ${IS_PARTNER_EVIDENCE})) resting
       JOIN planned_return p USING (return_id)
      WHERE o.partner_id IS NOT NULL
        AND NOT EXISTS (SELECT FROM partner_heard_out h WHERE h.return_id = p.return_id AND h.partner_id = o.partner_id AND h.doubted_at >= o.at::timestamptz)
        AND NOT (p.state = 'approved' AND EXISTS (
          SELECT FROM support_confirmation c WHERE c.return_id = p.return_id AND c.partner_id = o.partner_id AND c.status = 'standing'))`,
    [exclusions.map(({ partnerId = null }) => partnerId), exclusions.map(({ country }) => country), exclusions.map(({ at }) => at)],
  );
}
