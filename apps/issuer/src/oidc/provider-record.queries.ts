import type { Tx } from '@safeguard/persistence';

export interface ProviderRecord {
  readonly sealed: string;
  readonly consumedAt: Date | null;
}

export interface NewProviderRecord {
  readonly model: string;
  readonly record: Buffer;
  readonly sealed: string;
  readonly uid: Buffer | null;
  readonly grant: Buffer | null;
  readonly account: Buffer | null;
  readonly expiresAt: Date | null;
}

const COLUMNS = 'sealed, consumed_at AS "consumedAt"';

export async function putRecord(tx: Tx, row: NewProviderRecord): Promise<void> {
  await tx.query(
    `INSERT INTO provider_record (model, record_hash, sealed, uid_hash, grant_hash, account_hash, expires_at)
     VALUES ($1, $2, $3, $4, $5, $6, $7)
     ON CONFLICT (model, record_hash) DO UPDATE
       SET sealed = excluded.sealed, uid_hash = excluded.uid_hash, grant_hash = excluded.grant_hash, account_hash = excluded.account_hash,
         expires_at = excluded.expires_at`,
    [row.model, row.record, row.sealed, row.uid, row.grant, row.account, row.expiresAt],
  );
}

export async function findRecord(tx: Tx, model: string, record: Buffer): Promise<ProviderRecord | undefined> {
  const rows = await tx.query<ProviderRecord[]>(`SELECT ${COLUMNS} FROM provider_record WHERE model = $1 AND record_hash = $2`, [
    model,
    record,
  ]);
  return rows[0];
}

export async function findRecordByUid(tx: Tx, model: string, uid: Buffer): Promise<ProviderRecord | undefined> {
  const rows = await tx.query<ProviderRecord[]>(`SELECT ${COLUMNS} FROM provider_record WHERE uid_hash = $2 AND model = $1`, [model, uid]);
  return rows[0];
}

/** Returns true for only one caller, so that a code or refresh token works once even under concurrent use. */
export async function consumeRecord(tx: Tx, model: string, record: Buffer, now: Date): Promise<boolean> {
  const [, count] = await tx.query<[object[], number]>(
    'UPDATE provider_record SET consumed_at = $3 WHERE model = $1 AND record_hash = $2 AND consumed_at IS NULL',
    [model, record, now],
  );
  return count === 1;
}

export async function deleteRecord(tx: Tx, model: string, record: Buffer): Promise<void> {
  await tx.query('DELETE FROM provider_record WHERE model = $1 AND record_hash = $2', [model, record]);
}

export async function deleteRecordsOfGrant(tx: Tx, grant: Buffer): Promise<void> {
  await tx.query('DELETE FROM provider_record WHERE grant_hash = $1', [grant]);
}

export async function purgeRecords(tx: Tx, now: Date, portion: number): Promise<number> {
  const [, count] = await tx.query<[object[], number]>(
    `DELETE FROM provider_record WHERE (model, record_hash) IN
       (SELECT model, record_hash FROM provider_record WHERE expires_at <= $1 ORDER BY expires_at LIMIT $2)`,
    [now, portion],
  );
  return count;
}
