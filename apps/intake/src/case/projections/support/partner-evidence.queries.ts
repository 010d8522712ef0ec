import type { PartnerOut } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Of `evidence e`. */
const IS_PARTNERS_WORD = `e.issuer_role = 'partner' AND e.outcome = 'favourable'
  AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)`;

export interface PartnersPaper {
  readonly caseRef: string;
  /** null: it names none. */
  readonly partnerId: string | null;
}

/** On whose word a case rests: its own papers, and those that answer a finding on a `related` file, which may never be signed again. */
export function partnersPapers(tx: Tx, caseRef: string, related: readonly string[]): Promise<PartnersPaper[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", paper.issuer_partner_id AS "partnerId" FROM planned_return p CROSS JOIN LATERAL (
       SELECT DISTINCT e.issuer_partner_id FROM evidence e
        WHERE e.return_id = p.return_id AND ${IS_PARTNERS_WORD} AND (p.case_ref = $1 OR e.kind IN (
          SELECT found.kind FROM evidence found WHERE found.return_id = p.return_id AND found.outcome = 'adverse'))) paper
      WHERE p.case_ref = ANY ($2)`,
    [caseRef, [caseRef, ...related]],
  );
}

/**
 * Cases with a paper that names one of these partners, and returns to its country that were approved on a paper that names none: the others
 * find out at a signature. Not those that know already, nor those that the end of its promise is about to tell.
 */
export function casesRestingOn(tx: Tx, outs: readonly PartnerOut[]): Promise<{ caseRef: string; partnerIds: string[]; at: string }[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", ARRAY[o.partner_id] AS "partnerIds", o.at
       FROM unnest($1::uuid[], $2::text[], $3::text[]) AS o (partner_id, country, at),
       LATERAL (SELECT e.return_id FROM evidence e WHERE e.issuer_partner_id = o.partner_id AND ${IS_PARTNERS_WORD}
                UNION SELECT return_id FROM planned_return decided JOIN return_revision v USING (return_id, revision)
                       WHERE decided.state IN ('approved', 'suspended') AND v.destination_country = o.country AND EXISTS (
                         SELECT FROM evidence e WHERE e.return_id = decided.return_id AND e.issuer_partner_id IS NULL AND ${IS_PARTNERS_WORD})) resting
       JOIN planned_return p USING (return_id)
      WHERE o.partner_id IS NOT NULL
        AND NOT EXISTS (SELECT FROM partner_heard_out h WHERE h.return_id = p.return_id AND h.partner_id = o.partner_id AND h.doubted_at >= o.at::timestamptz)
        AND NOT (p.state = 'approved' AND EXISTS (
          SELECT FROM support_confirmation c WHERE c.return_id = p.return_id AND c.partner_id = o.partner_id AND c.status = 'standing'))`,
    [outs.map(({ partnerId = null }) => partnerId), outs.map(({ country }) => country), outs.map(({ at }) => at)],
  );
}
