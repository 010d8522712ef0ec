import type { Tx } from '@safeguard/persistence';

/** Returns each case's authority. A case whose facts have not arrived has none. */
export async function authoritiesOf(tx: Tx, caseRefs: readonly string[]): Promise<ReadonlyMap<string, string>> {
  if (caseRefs.length === 0) return new Map();
  const rows = await tx.query<{ caseRef: string; authority: string }[]>(
    `SELECT case_ref AS "caseRef", authority FROM support_case WHERE case_ref = ANY ($1::uuid[]) AND authority <> ''`,
    [caseRefs],
  );
  return new Map(rows.map(({ caseRef, authority }) => [caseRef, authority]));
}
