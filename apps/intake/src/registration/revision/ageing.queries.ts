import type { Tx } from '@safeguard/persistence';

export interface AgeingCase {
  readonly returnId: string;
  readonly caseRef: string;
  readonly organisation: string;
}

/**
 * Pages by id through the open returns that have encrypted data, which may include a birth date. Runs under the worker role, which cannot
 * decrypt it.
 */
export async function ageingCases(tx: Tx, submittedBy: Date, after: string | undefined, limit: number): Promise<AgeingCase[]> {
  return tx.query<AgeingCase[]>(
    `SELECT p.return_id AS "returnId", p.case_ref AS "caseRef", p.organisation FROM planned_return p
      WHERE p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended') AND p.submitted_at <= $3
        AND ($1::uuid IS NULL OR p.return_id > $1::uuid) AND EXISTS (SELECT FROM case_key k WHERE k.return_id = p.return_id)
      ORDER BY p.return_id LIMIT $2`,
    [after ?? null, limit, submittedBy],
  );
}
