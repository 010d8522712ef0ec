import type { Tx } from '@safeguard/persistence';

/** Returns the removed relatives that are stored for these cases. */
export async function storedRemovedRelatives(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ ref: string }[]>('SELECT unnest(removed_relatives) AS ref FROM support_case WHERE case_ref = ANY ($1)', [
    caseRefs,
  ]);
  return rows.map(({ ref }) => ref);
}

export async function withoutErased(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ ref: string }[]>(
    'SELECT DISTINCT ref FROM unnest($1::uuid[]) ref WHERE NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = ref)',
    [caseRefs],
  );
  return rows.map(({ ref }) => ref);
}

/** The case must be locked. */
export async function setRemovedRelatives(tx: Tx, caseRef: string, removed: readonly string[]): Promise<void> {
  await tx.query('UPDATE support_case SET removed_relatives = $2 WHERE case_ref = $1', [caseRef, removed]);
}
