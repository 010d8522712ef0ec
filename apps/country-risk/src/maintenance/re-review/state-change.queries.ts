import type { Tx } from '@safeguard/persistence';

/**
 * Gives up to `limit` of an authority's cases its State, and marks their reviews as made under another rulebook. Clearing the scheme makes
 * each case get its own review. Closed cases are included, because they may be reopened.
 */
export async function applyState(tx: Tx, authority: string, state: string, limit: number): Promise<number> {
  const rows = await tx.query<unknown[]>(
    `WITH changed AS (
       UPDATE reviewed_return SET state = $2, rulebook_digest = '', scheme = NULL WHERE case_ref = ANY (ARRAY(
         SELECT case_ref FROM reviewed_return WHERE authority = $1 AND state IS DISTINCT FROM $2 AND review_id IS NOT NULL
         ORDER BY case_ref LIMIT $3 FOR NO KEY UPDATE))
       RETURNING case_ref)
     SELECT case_ref FROM changed`,
    [authority, state, limit],
  );
  return rows.length;
}
