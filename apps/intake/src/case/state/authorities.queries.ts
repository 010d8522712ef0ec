import type { Tx } from '@safeguard/persistence';

/** Returns the current authority of each case, keyed by case reference. */
export async function authoritiesOf(tx: Tx, caseRefs: readonly string[]): Promise<ReadonlyMap<string, string>> {
  if (caseRefs.length === 0) return new Map();
  const rows = await tx.query<{ caseRef: string; organisation: string }[]>(
    'SELECT case_ref AS "caseRef", organisation FROM planned_return WHERE case_ref = ANY ($1::uuid[])',
    [caseRefs],
  );
  return new Map(rows.map(({ caseRef, organisation }) => [caseRef, organisation]));
}
