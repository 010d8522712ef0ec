import type { Tx } from '@safeguard/persistence';

/** This is also the predicate of the partial index. */
const HAS_UNPUBLISHED_CONDITIONS = `NOT conditions_told AND state = 'standing' AND conditions <> '{}'`;

export async function casesWithUnpublishedConditions(tx: Tx, limit: number): Promise<string[]> {
  const rows = await tx.query<{ caseRef: string }[]>(
    `SELECT DISTINCT case_ref AS "caseRef" FROM confirmation WHERE ${HAS_UNPUBLISHED_CONDITIONS} LIMIT $1`,
    [limit],
  );
  return rows.map(({ caseRef }) => caseRef);
}

export async function markConditionsPublished(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(`UPDATE confirmation SET conditions_told = true WHERE case_ref = ANY ($1) AND ${HAS_UNPUBLISHED_CONDITIONS}`, [caseRefs]);
}
