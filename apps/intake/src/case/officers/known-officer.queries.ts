import type { Tx } from '@safeguard/persistence';

/** Filters the given accounts to those last seen as an officer or senior officer of this authority, excluding users who have left. */
export async function officersAmong(tx: Tx, organisation: string, userIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ userId: string }[]>(
    'SELECT user_id AS "userId" FROM account WHERE user_id = ANY ($2) AND organisation = $1 AND grade IS NOT NULL AND left_at IS NULL',
    [organisation, userIds],
  );
  return rows.map(({ userId }) => userId);
}

export interface DeputyAssignment {
  readonly officer: string;
  readonly deputy: string;
}

/** Returns the pairs that the database accepts (`deputy_of_same_grade`): two different people of this authority and of the same grade. */
export function validDeputyAssignments(
  tx: Tx,
  organisation: string,
  assignments: readonly DeputyAssignment[],
): Promise<DeputyAssignment[]> {
  return tx.query<DeputyAssignment[]>(
    `SELECT s.officer, s.deputy FROM (SELECT DISTINCT * FROM unnest($2::text[], $3::text[])) s (officer, deputy)
       JOIN account o ON o.user_id = s.officer AND o.organisation = $1 JOIN account d ON d.user_id = s.deputy AND d.organisation = $1
      WHERE d.grade = o.grade AND d.left_at IS NULL AND NOT is_same_person(s.officer, s.deputy)`,
    [organisation, assignments.map(({ officer }) => officer), assignments.map(({ deputy }) => deputy)],
  );
}
