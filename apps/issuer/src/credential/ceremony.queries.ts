import type { Tx } from '@safeguard/persistence';

export async function insertCeremony(tx: Tx, hash: Buffer, sealed: string, expiresAt: Date): Promise<void> {
  await tx.query('INSERT INTO ceremony (ceremony_hash, sealed, expires_at) VALUES ($1, $2, $3)', [hash, sealed, expiresAt]);
}

/** Deletes and returns a ceremony, so that it can be used only once. */
export async function takeCeremony(tx: Tx, hash: Buffer, now: Date): Promise<string | undefined> {
  const [rows] = await tx.query<[{ sealed: string }[], number]>(
    'DELETE FROM ceremony WHERE ceremony_hash = $1 AND expires_at > $2 RETURNING sealed',
    [hash, now],
  );
  return rows[0]?.sealed;
}

export async function purgeCeremonies(tx: Tx, now: Date, portion: number): Promise<number> {
  const [, count] = await tx.query<[object[], number]>(
    'DELETE FROM ceremony WHERE ceremony_hash = ANY (ARRAY(SELECT ceremony_hash FROM ceremony WHERE expires_at <= $1 LIMIT $2))',
    [now, portion],
  );
  return count;
}
