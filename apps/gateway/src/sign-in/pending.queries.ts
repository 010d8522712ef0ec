import type { Tx } from '@safeguard/persistence';

export async function insertPending(tx: Tx, row: { state: Buffer; browser: Buffer; sealed: string; expiresAt: Date }): Promise<void> {
  await tx.query('INSERT INTO sign_in (state_hash, browser_hash, sealed, expires_at) VALUES ($1, $2, $3, $4)', [
    row.state,
    row.browser,
    row.sealed,
    row.expiresAt,
  ]);
}

/** Takes a pending sign-in exactly once. A second request with this state finds nothing. */
export async function takePending(tx: Tx, state: Buffer, browser: Buffer, now: Date): Promise<string | undefined> {
  const [rows] = await tx.query<[{ sealed: string }[], number]>(
    'DELETE FROM sign_in WHERE state_hash = $1 AND browser_hash = $2 AND expires_at > $3 RETURNING sealed',
    [state, browser, now],
  );
  return rows[0]?.sealed;
}

export async function purgePending(tx: Tx, now: Date, portion: number): Promise<number> {
  const [, count] = await tx.query<[object[], number]>(
    'DELETE FROM sign_in WHERE state_hash = ANY (ARRAY(SELECT state_hash FROM sign_in WHERE expires_at <= $1 LIMIT $2))',
    [now, portion],
  );
  return count;
}
