import type { Tx } from '@safeguard/persistence';
import type { SupportCase } from '../support-request/support-case.js';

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

/** Under the lock of the cases. Who was barred and is no longer is remembered as admitted. */
export async function setBarred(tx: Tx, cases: readonly Pick<SupportCase, 'caseRef' | 'barred'>[]): Promise<void> {
  await tx.query(
    `UPDATE support_case SET barred_partners = r.barred,
       admitted_partners = ARRAY(SELECT unnest(admitted_partners || barred_partners) EXCEPT SELECT unnest(r.barred))
       FROM jsonb_to_recordset($1::jsonb) AS r ("caseRef" uuid, barred uuid[]) WHERE case_ref = r."caseRef"`,
    [JSON.stringify(cases.map(({ caseRef, barred }) => ({ caseRef, barred })))],
  );
}

/** Under the lock of the cases: what was admitted there says nothing of a bar that came later. */
export async function forgetAdmission(tx: Tx, caseRefs: readonly string[], partnerId: string): Promise<void> {
  await tx.query(
    'UPDATE support_case SET admitted_partners = array_remove(admitted_partners, $2) WHERE case_ref = ANY ($1) AND $2 = ANY (admitted_partners)',
    [caseRefs, partnerId],
  );
}

export interface NewBar {
  readonly caseRef: string;
  readonly partnerId: string;
}

/** Partners that are kept from one of these related cases and not yet from another; only for cases of the first one's authority. */
export function barsToPassOn(tx: Tx, caseRefs: readonly string[]): Promise<NewBar[]> {
  return tx.query(
    `WITH related AS MATERIALIZED (SELECT * FROM support_case WHERE case_ref = ANY ($1::uuid[]))
     SELECT c.case_ref AS "caseRef", b.id AS "partnerId"
       FROM related c JOIN (SELECT DISTINCT unnest(barred_partners) FROM related) b (id) ON b.id <> ALL (c.barred_partners || c.admitted_partners)
      WHERE c.authority = (SELECT authority FROM related WHERE case_ref = ($1::uuid[])[1])`,
    [caseRefs],
  );
}
