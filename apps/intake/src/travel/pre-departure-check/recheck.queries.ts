import type { Tx } from '@safeguard/persistence';

/** Whether a check of this kind failed for that person, or for everybody, and no new evidence has cleared the failure. */
export async function awaitsNewEvidence(tx: Tx, returnId: string, kind: string, personRef: string | null): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM recheck x WHERE x.return_id = $1 AND x.kind = $2 AND coalesce(x.person_ref = $3, true) AND x.recheck_id = ANY (failed_checks_awaiting_evidence($1)) LIMIT 1`,
    [returnId, kind, personRef],
  );
  return rows.length > 0;
}
