import type { Tx } from '@safeguard/persistence';

export interface SigningKeyRow {
  readonly keyId: string;
  readonly sealed: string;
  readonly createdAt: Date;
  readonly signsFrom: Date;
}

/** Takes a lock until the transaction ends, so that only one replica rotates the keys at a time. */
export async function lockSigningKeys(tx: Tx): Promise<void> {
  await tx.query("SELECT pg_advisory_xact_lock(hashtext('issuer-signing-keys'))");
}

/** Returns the keys, newest first. */
export function listSigningKeys(tx: Tx): Promise<SigningKeyRow[]> {
  return tx.query<SigningKeyRow[]>(
    'SELECT key_id AS "keyId", sealed, created_at AS "createdAt", signs_from AS "signsFrom" FROM signing_key ORDER BY signs_from DESC, key_id',
  );
}

export async function insertSigningKey(tx: Tx, row: SigningKeyRow): Promise<void> {
  await tx.query('INSERT INTO signing_key (key_id, sealed, created_at, signs_from) VALUES ($1, $2, $3, $4)', [
    row.keyId,
    row.sealed,
    row.createdAt,
    row.signsFrom,
  ]);
}

export async function deleteSigningKeys(tx: Tx, keyIds: readonly string[]): Promise<void> {
  await tx.query('DELETE FROM signing_key WHERE key_id = ANY ($1)', [keyIds]);
}
