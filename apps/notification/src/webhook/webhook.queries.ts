import { lockName } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';

export interface StoredAddress {
  readonly webhookId: string;
  /** Empty, unless an older version wrote it and it is not sealed yet. */
  readonly plainUrl: string;
  readonly sealedUrl: Buffer | null;
}

export interface WebhookRow extends StoredAddress {
  readonly organisation: string;
  readonly userId: string;
  readonly roles: readonly string[];
  readonly state: 'active' | 'disabled';
  readonly disabledReason: string | null;
  readonly disabledAt: Date | null;
  readonly createdAt: Date;
}

const ADDRESS = `webhook_id AS "webhookId", url AS "plainUrl", sealed_url AS "sealedUrl"`;
const COLUMNS = `${ADDRESS}, organisation, user_id AS "userId", roles, state, disabled_reason AS "disabledReason",
  disabled_at AS "disabledAt", created_at AS "createdAt"`;

export function webhooksOf(tx: Tx, organisation: string, userId: string): Promise<WebhookRow[]> {
  return tx.query<WebhookRow[]>(`SELECT ${COLUMNS} FROM webhook WHERE organisation = $1 AND user_id = $2 ORDER BY created_at, webhook_id`, [
    organisation,
    userId,
  ]);
}

/** Requests side by side would each count without the others. */
export async function lockWebhooksOf(tx: Tx, userId: string): Promise<void> {
  await lockName(tx, `webhooks:${userId}`);
}

export async function lockWebhook(tx: Tx, webhookId: string, organisation: string, userId: string): Promise<WebhookRow | undefined> {
  const [row] = await tx.query<WebhookRow[]>(
    `SELECT ${COLUMNS} FROM webhook WHERE webhook_id = $1 AND organisation = $2 AND user_id = $3 FOR UPDATE`,
    [webhookId, organisation, userId],
  );
  return row;
}

export async function insertWebhook(
  tx: Tx,
  row: Pick<WebhookRow, 'webhookId' | 'organisation' | 'userId' | 'roles' | 'sealedUrl'>,
  at: Date,
): Promise<void> {
  await tx.query(
    `INSERT INTO webhook (webhook_id, organisation, user_id, roles, url, sealed_url, created_at) VALUES ($1, $2, $3, $4, '', $5, $6)`,
    [row.webhookId, row.organisation, row.userId, row.roles, row.sealedUrl, at],
  );
}

export async function storedAddress(tx: Tx, webhookId: string): Promise<StoredAddress | undefined> {
  const [row] = await tx.query<StoredAddress[]>(`SELECT ${ADDRESS} FROM webhook WHERE webhook_id = $1`, [webhookId]);
  return row;
}

/** Each with its present secret, the newest first. */
export function lockUnsealed(tx: Tx): Promise<(StoredAddress & { readonly secret: Buffer })[]> {
  return tx.query(
    `SELECT ${ADDRESS}, s.sealed AS secret FROM webhook w JOIN webhook_secret s USING (webhook_id)
      WHERE sealed_url IS NULL AND s.expires_at IS NULL ORDER BY s.created_at DESC LIMIT 100 FOR NO KEY UPDATE OF w SKIP LOCKED`,
  );
}

export async function setSealedUrl(tx: Tx, webhookId: string, sealedUrl: Buffer): Promise<void> {
  await tx.query(`UPDATE webhook SET url = '', sealed_url = $2 WHERE webhook_id = $1`, [webhookId, sealedUrl]);
}

/** With its secrets and what waits for it; answers with the subscriptions that end too. */
export async function deleteWebhook(tx: Tx, webhookId: string): Promise<string[]> {
  const [ended] = await tx.query<[{ id: string }[], number]>(
    'DELETE FROM subscription WHERE webhook_id = $1 RETURNING subscription_id AS id',
    [webhookId],
  );
  await tx.query('DELETE FROM webhook WHERE webhook_id = $1', [webhookId]);
  return ended.map(({ id }) => id);
}

export async function activateWebhook(tx: Tx, webhookId: string): Promise<void> {
  await tx.query(`UPDATE webhook SET state = 'active', disabled_at = NULL, disabled_reason = NULL WHERE webhook_id = $1`, [webhookId]);
}

export async function disableWebhook(tx: Tx, webhookId: string, reason: string, at: Date): Promise<void> {
  await tx.query(
    `UPDATE webhook SET state = 'disabled', disabled_at = $2, disabled_reason = $3 WHERE webhook_id = $1 AND state = 'active'`,
    [webhookId, at, reason],
  );
}

export async function ownerOf(tx: Tx, webhookId: string): Promise<Pick<WebhookRow, 'organisation' | 'roles'> | undefined> {
  const [row] = await tx.query<Pick<WebhookRow, 'organisation' | 'roles'>[]>(
    'SELECT organisation, roles FROM webhook WHERE webhook_id = $1',
    [webhookId],
  );
  return row;
}

export async function insertSecret(
  tx: Tx,
  secret: { readonly id: string; readonly webhookId: string; readonly sealed: Buffer },
  at: Date,
): Promise<void> {
  await tx.query('INSERT INTO webhook_secret (webhook_secret_id, webhook_id, sealed, created_at) VALUES ($1, $2, $3, $4)', [
    secret.id,
    secret.webhookId,
    secret.sealed,
    at,
  ]);
}

/** The current one ends at `until`; one that was ending already ends now. */
export async function endSecrets(tx: Tx, webhookId: string, until: Date): Promise<void> {
  await tx.query('DELETE FROM webhook_secret WHERE webhook_id = $1 AND expires_at IS NOT NULL', [webhookId]);
  await tx.query('UPDATE webhook_secret SET expires_at = $2 WHERE webhook_id = $1', [webhookId, until]);
}

export interface SealedSecret {
  readonly sealed: Buffer;
  readonly expiresAt: Date | null;
}

/** Newest first. */
export function secretsOf(tx: Tx, webhookId: string): Promise<SealedSecret[]> {
  return tx.query<SealedSecret[]>(
    `SELECT sealed, expires_at AS "expiresAt" FROM webhook_secret WHERE webhook_id = $1
     ORDER BY created_at DESC, expires_at DESC NULLS FIRST LIMIT 3`,
    [webhookId],
  );
}
