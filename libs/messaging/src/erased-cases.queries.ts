import { LEFT_OF_CASE } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

/** The migration SQL for a service that holds case data. It requires the function `acts_for_the_system`. */
export const erasedCasesSql = (role: string): string => `
CREATE TABLE erased_case (
  case_ref uuid PRIMARY KEY,
  left_of_case text NOT NULL CONSTRAINT erased_case_left CHECK (left_of_case IN (${LEFT_OF_CASE.map((left) => `'${left}'`).join(', ')})),
  told_at timestamptz NOT NULL,
  reduced_at timestamptz
);
CREATE INDEX erased_case_due ON erased_case (told_at) WHERE reduced_at IS NULL;
ALTER TABLE erased_case ENABLE ROW LEVEL SECURITY;
CREATE POLICY erased_case_system ON erased_case USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT, UPDATE, DELETE ON erased_case TO ${role};`;

const ORDER = `ARRAY[${LEFT_OF_CASE.map((left) => `'${left}'`).join(', ')}]`;

export const leavesLess = (one: LeftOfCase, other: LeftOfCase): boolean => LEFT_OF_CASE.indexOf(one) > LEFT_OF_CASE.indexOf(other);

export async function noteErased(tx: Tx, cases: readonly (readonly [string, LeftOfCase])[], at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO erased_case AS e (case_ref, left_of_case, told_at) SELECT c, l, $3 FROM unnest($1::uuid[], $2::text[]) AS n (c, l) ORDER BY c
     ON CONFLICT (case_ref) DO UPDATE SET left_of_case = excluded.left_of_case, told_at = excluded.told_at, reduced_at = NULL
       WHERE array_position(${ORDER}, excluded.left_of_case) > array_position(${ORDER}, e.left_of_case)`,
    [cases.map(([caseRef]) => caseRef), cases.map(([, left]) => left), at],
  );
}

export function dueCases(
  tx: Tx,
  notifiedBefore: Date,
  { limit, except }: Portion,
): Promise<{ readonly caseRef: string; readonly left: LeftOfCase }[]> {
  return tx.query(
    `SELECT case_ref AS "caseRef", left_of_case AS left FROM erased_case WHERE reduced_at IS NULL AND told_at <= $1 AND case_ref <> ALL ($3)
      ORDER BY told_at LIMIT $2 FOR UPDATE SKIP LOCKED`,
    [notifiedBefore, limit, except],
  );
}

/** Filters `caseRefs` to the cases whose person this service has recorded as erased. */
export async function erasedAmong(tx: Tx, caseRefs: readonly string[]): Promise<ReadonlySet<string>> {
  if (caseRefs.length === 0) return new Set();
  const rows = await tx.query<{ ref: string }[]>('SELECT case_ref AS ref FROM erased_case WHERE case_ref = ANY ($1::uuid[])', [caseRefs]);
  return new Set(rows.map(({ ref }) => ref));
}

export async function markReduced(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
  if (caseRefs.length === 0) return;
  await tx.query('UPDATE erased_case SET reduced_at = $2 WHERE case_ref = ANY ($1::uuid[])', [caseRefs, at]);
}

export async function deleteOldErasureRecords(tx: Tx, before: Date, limit: number): Promise<void> {
  await tx.query(
    `DELETE FROM erased_case WHERE case_ref = ANY (ARRAY(SELECT case_ref FROM erased_case
      WHERE left_of_case = 'nothing' AND reduced_at < $1 LIMIT $2 FOR UPDATE SKIP LOCKED))`,
    [before, limit],
  );
}
