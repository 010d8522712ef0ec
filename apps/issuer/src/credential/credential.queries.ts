import type { Tx } from '@safeguard/persistence';

export interface PasskeyRow {
  readonly credentialId: string;
  readonly accountId: string;
  readonly publicKey: Buffer;
  readonly counter: number;
}

export interface AuthenticatorRow {
  readonly accountId: string;
  readonly sealed: string;
  readonly lastCounter: number;
  readonly failures: number;
  readonly lockedUntil: Date | null;
}

export async function insertPasskey(tx: Tx, row: PasskeyRow, at: Date): Promise<void> {
  await tx.query('INSERT INTO passkey (credential_id, account_id, public_key, counter, created_at) VALUES ($1, $2, $3, $4, $5)', [
    row.credentialId,
    row.accountId,
    row.publicKey,
    row.counter,
    at,
  ]);
}

export async function findPasskey(tx: Tx, credentialId: string): Promise<PasskeyRow | undefined> {
  const rows = await tx.query<(Omit<PasskeyRow, 'counter'> & { counter: string })[]>(
    'SELECT credential_id AS "credentialId", account_id AS "accountId", public_key AS "publicKey", counter FROM passkey WHERE credential_id = $1',
    [credentialId],
  );
  return rows[0] && { ...rows[0], counter: Number(rows[0].counter) };
}

/**
 * Advances the passkey's signature counter. Returns false if it has changed meanwhile, because two responses with the same count indicate a
 * copied key.
 */
export async function advancePasskeyCounter(tx: Tx, credentialId: string, from: number, to: number): Promise<boolean> {
  const [, count] = await tx.query<[object[], number]>('UPDATE passkey SET counter = $3 WHERE credential_id = $1 AND counter = $2', [
    credentialId,
    from,
    to,
  ]);
  return count === 1;
}

export async function insertAuthenticator(
  tx: Tx,
  row: { readonly accountId: string; readonly key: Buffer; readonly sealed: string; readonly lastCounter: number },
): Promise<void> {
  await tx.query('INSERT INTO authenticator (account_id, key_hash, sealed, last_counter) VALUES ($1, $2, $3, $4)', [
    row.accountId,
    row.key,
    row.sealed,
    row.lastCounter,
  ]);
}

/** Locks the row, so that concurrent guesses at one account are all counted. */
export async function lockAuthenticator(tx: Tx, key: Buffer): Promise<AuthenticatorRow | undefined> {
  const rows = await tx.query<(Omit<AuthenticatorRow, 'lastCounter'> & { lastCounter: string })[]>(
    `SELECT account_id AS "accountId", sealed, last_counter AS "lastCounter", failures, locked_until AS "lockedUntil"
     FROM authenticator WHERE key_hash = $1 FOR UPDATE`,
    [key],
  );
  return rows[0] && { ...rows[0], lastCounter: Number(rows[0].lastCounter) };
}

export async function recordAcceptedCode(tx: Tx, accountId: string, counter: number): Promise<void> {
  await tx.query('UPDATE authenticator SET last_counter = $2, failures = 0, locked_until = NULL WHERE account_id = $1', [
    accountId,
    counter,
  ]);
}

export async function recordFailure(tx: Tx, accountId: string, failures: number, lockedUntil: Date | null): Promise<void> {
  await tx.query('UPDATE authenticator SET failures = $2, locked_until = $3 WHERE account_id = $1', [accountId, failures, lockedUntil]);
}

export async function insertRecoveryCodes(tx: Tx, accountId: string, hashes: readonly Buffer[]): Promise<void> {
  await tx.query('INSERT INTO recovery_code (code_hash, account_id) SELECT unnest($2::bytea[]), $1::uuid', [accountId, hashes]);
}

/** Deletes a recovery code, so that it works only once, and returns its account. */
export async function takeRecoveryCode(tx: Tx, hash: Buffer): Promise<string | undefined> {
  const [rows] = await tx.query<[{ accountId: string }[], number]>(
    'DELETE FROM recovery_code WHERE code_hash = $1 RETURNING account_id AS "accountId"',
    [hash],
  );
  return rows[0]?.accountId;
}

/** Deletes all of the account's passkeys, its authenticator and its recovery codes. */
export async function deleteCredentials(tx: Tx, accountId: string): Promise<void> {
  await tx.query('DELETE FROM passkey WHERE account_id = $1', [accountId]);
  await tx.query('DELETE FROM authenticator WHERE account_id = $1', [accountId]);
  await tx.query('DELETE FROM recovery_code WHERE account_id = $1', [accountId]);
}
