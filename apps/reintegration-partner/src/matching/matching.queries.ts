import type { Tx } from '@safeguard/persistence';

/** The case of a request that the caller may see: row-level security decides. */
export async function caseOfRequest(tx: Tx, requestId: string): Promise<string | undefined> {
  const rows = await tx.query<{ caseRef: string }[]>('SELECT case_ref AS "caseRef" FROM support_request WHERE support_request_id = $1', [
    requestId,
  ]);
  return rows[0]?.caseRef;
}

/** What partners are called. */
export async function namesOf(tx: Tx, partnerIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const rows = await tx.query<{ id: string; name: string }[]>('SELECT partner_id AS id, name FROM partner WHERE partner_id = ANY ($1)', [
    partnerIds,
  ]);
  return new Map(rows.map(({ id, name }) => [id, name]));
}

/** Under the lock of the case. */
export async function setBarred(tx: Tx, caseRef: string, partnerIds: readonly string[]): Promise<void> {
  await tx.query('UPDATE support_case SET barred_partners = $2 WHERE case_ref = $1', [caseRef, partnerIds]);
}

/** Partners that are kept from any of these cases. */
export async function barredFrom(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    'SELECT DISTINCT unnest(barred_partners) AS id FROM support_case WHERE case_ref = ANY ($1)',
    [caseRefs],
  );
  return rows.map(({ id }) => id);
}
