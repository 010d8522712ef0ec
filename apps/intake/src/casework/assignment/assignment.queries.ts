import type { Tx } from '@safeguard/persistence';

/** The assignments in force; their history is the table `assignment`. */
export async function setResponsible(tx: Tx, returnId: string, officer: string | null, team: string | null): Promise<void> {
  await tx.query(
    'UPDATE planned_return SET responsible_officer = coalesce($2, responsible_officer), team = coalesce($3, team) WHERE return_id = $1',
    [returnId, officer, team],
  );
}

/** A deputy stands in for one officer, not for whoever gets the case next. */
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

/** Authorities whose officers have been here since then. */
export async function authoritiesAtWork(tx: Tx, since: Date): Promise<string[]> {
  const rows = await tx.query<{ organisation: string }[]>('SELECT authorities_at_work($1) AS organisation', [since]);
  return rows.map(({ organisation }) => organisation);
}

/** Alerts that were raised of this case and are not over. */
export async function attentionOf(tx: Tx, returnId: string): Promise<readonly string[]> {
  const [row] = await tx.query<{ attention: string[] }[]>('SELECT attention FROM planned_return WHERE return_id = $1', [returnId]);
  return row?.attention ?? [];
}

/** Last statement of its transaction: afterwards the case is out of the caller's sight. The act on record says to whom. */
export async function moveToAuthority(tx: Tx, returnId: string, actId: string): Promise<void> {
  await tx.query('SELECT transfer_case($1, $2)', [returnId, actId]);
}
