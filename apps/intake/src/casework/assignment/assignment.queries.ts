import type { Tx } from '@safeguard/persistence';

/** Sets the current assignment. The table `assignment` holds the history. */
export async function setResponsible(tx: Tx, returnId: string, officer: string | null, team: string | null): Promise<void> {
  await tx.query(
    'UPDATE planned_return SET responsible_officer = coalesce($2, responsible_officer), team = coalesce($3, team) WHERE return_id = $1',
    [returnId, officer, team],
  );
}

/** Removes the deputy if the responsible officer changes, because a deputy stands in for one particular officer. */
export async function endDeputyUnlessOf(tx: Tx, returnId: string, officer: string): Promise<void> {
  await tx.query(
    `UPDATE planned_return SET deputy = NULL, deputy_from = NULL, deputy_until = NULL
      WHERE return_id = $1 AND deputy IS NOT NULL AND responsible_officer IS DISTINCT FROM $2`,
    [returnId, officer],
  );
}

export async function setDeputy(tx: Tx, returnId: string, deputy: { user: string; from: string; until: string }): Promise<void> {
  await tx.query('UPDATE planned_return SET deputy = $2, deputy_from = $3, deputy_until = $4 WHERE return_id = $1', [
    returnId,
    deputy.user,
    deputy.from,
    deputy.until,
  ]);
}

/** Returns the authorities with an officer who has signed in since the given time. */
export async function activeAuthorities(tx: Tx, since: Date): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>('SELECT authorities_at_work($1) AS organisation', [since]);
  return rows.map(({ organisation }) => organisation);
}

/** Returns the keys of the case's active alerts. */
export async function activeAlertKeys(tx: Tx, returnId: string): Promise<readonly string[]> {
  const [row] = await tx.query<{ attention: string[] }[]>('SELECT attention FROM planned_return WHERE return_id = $1', [returnId]);
  return row?.attention ?? [];
}

/**
 * Transfers the case to the authority that the recorded action names. Must be the last statement of its transaction, because the caller
 * cannot read the case afterwards.
 */
export async function moveToAuthority(tx: Tx, returnId: string, actId: string): Promise<void> {
  await tx.query('SELECT transfer_case($1, $2)', [returnId, actId]);
}
