import type { SupportStandingAnswer, SupportStandingQuestion } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { IS_PARTNER_EXCLUDED } from '../support-request/partner-exclusion.js';

/**
 * Returns the excluded partners whose evidence may be in the case. A partner that was only asked counts only if it declared a conflict,
 * since an offer produces no evidence. A confirmation in a `related` case counts too, because evidence is filed again in the person's next
 * case. Evidence that names no known partner may come from any partner in `country` (ADR 0042).
 */
export async function excludedPartnersOf(
  tx: Tx,
  question: SupportStandingQuestion,
  country: string | null,
): Promise<Pick<SupportStandingAnswer, 'partnersOut' | 'lastOutAt'>> {
  const { caseRef, related = [], issuerIds = [], issuersNamed = false } = question;
  const rows = await tx.query<{ partnerId: string; outAt: Date | null }[]>(
    `SELECT a.partner_id AS "partnerId", greatest(
              (SELECT last_out_at FROM partner WHERE partner_id = a.partner_id),
              (SELECT last_barred_at FROM support_case WHERE case_ref = $1)) AS "outAt"
       FROM (SELECT case_ref, unnest(barred_partners) AS partner_id FROM support_case WHERE case_ref = $1
             UNION SELECT $1, partner_id FROM confirmation WHERE case_ref = ANY ($2)
             UNION SELECT case_ref, partner_id FROM offer WHERE case_ref = $1 AND decline_reason = 'conflict-of-interest'
             UNION SELECT $1, unnest($3::uuid[])
             UNION SELECT $1, partner_id FROM partner_place WHERE country = $5
                      AND NOT ($4 AND $3 <@ ARRAY(SELECT known.partner_id FROM partner known WHERE known.partner_id = ANY ($3)))) a
      WHERE ${IS_PARTNER_EXCLUDED} ORDER BY "outAt" DESC NULLS LAST`,
    [caseRef, [caseRef, ...related], issuerIds, issuersNamed, country],
  );
  const last = rows[0]?.outAt;
  return { partnersOut: rows.map(({ partnerId }) => partnerId), ...(last && { lastOutAt: last.toISOString() }) };
}

/** Returns the arrival and danger reports that intake must know before a signature or departure, even if their messages were lost. */
export async function reportsFromAbroad(
  tx: Tx,
  { caseRef, related = [] }: SupportStandingQuestion,
): Promise<Pick<SupportStandingAnswer, 'dangers' | 'arrivals'>> {
  const rows = await tx.query<{ ref: string; version: number; danger: number | null; confirmed: boolean; at: Date | null }[]>(
    `SELECT case_ref AS ref, version, danger_version AS danger, state = 'confirmed' AS confirmed,
            CASE state WHEN 'confirmed' THEN arrived_at WHEN 'not-met' THEN greatest(reported_at, departed_at) ELSE reported_at END AS at
       FROM arrival WHERE case_ref = ANY ($1)`,
    [[caseRef, ...related]],
  );
  const dangers = rows.flatMap(({ ref, danger }) => (danger === null ? [] : [{ caseRef: ref, version: danger }]));
  const arrivals = rows.flatMap(({ ref, version, confirmed, at }) =>
    at === null ? [] : [{ caseRef: ref, version, confirmed, at: at.toISOString() }],
  );
  return { ...(dangers.length > 0 && { dangers }), ...(arrivals.length > 0 && { arrivals }) };
}
