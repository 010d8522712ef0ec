import type { Tx } from '@safeguard/persistence';

/** Returns the cases at risk among these returns and their former relatives, each with the cases of its removed relatives. */
export function removedRelativesAround(
  tx: Tx,
  returnIds: readonly string[],
  orNone: boolean,
): Promise<{ caseRef: string; removedRelatives: string[] }[]> {
  return tx.query('SELECT case_ref AS "caseRef", removed::text[] AS "removedRelatives" FROM removed_relatives_around($1::uuid[], $2)', [
    returnIds,
    orNone,
  ]);
}
