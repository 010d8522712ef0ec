import type { Tx } from '@safeguard/persistence';

/** This is also the predicate of the partial index. */
const HAS_UNPUBLISHED_FUNDING = `NOT funding_told AND state = 'standing'`;

export async function casesWithUnpublishedFunding(tx: Tx, limit: number): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT DISTINCT case_ref AS "caseRef" FROM confirmation WHERE ${HAS_UNPUBLISHED_FUNDING} LIMIT $1`,
    [limit],
  );
  return rows.map(({ caseRef }) => caseRef);
}

/** Marks the funding terms of these cases' confirmations as published, and returns those confirmations. */
export async function markFundingPublished(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const [rows] = await tx.query<[{ id: string }[], number]>(
    `UPDATE confirmation SET funding_told = true WHERE case_ref = ANY ($1) AND ${HAS_UNPUBLISHED_FUNDING} RETURNING confirmation_id AS id`,
    [caseRefs],
  );
  return rows.map(({ id }) => id);
}

/** Returns the offers of these cases that were made with funding terms. */
export const offersWithTerms = (tx: Tx, caseRefs: readonly string[]): Promise<{ caseRef: string; partnerId: string }[]> =>
  tx.query('SELECT case_ref AS "caseRef", partner_id AS "partnerId" FROM offer WHERE case_ref = ANY ($1) AND funding IS NOT NULL', [
    caseRefs,
  ]);
