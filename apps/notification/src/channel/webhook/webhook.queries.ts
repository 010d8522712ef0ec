import type { Tx } from '@safeguard/persistence';
import { Webhook } from './webhook.entity.js';
import type { StoredAddress } from './webhook.entity.js';

/** Locks webhooks whose address is not yet encrypted, and returns each with its current secret, newest first. */
export function lockUnencrypted(tx: Tx): Promise<(StoredAddress & { readonly secret: Buffer })[]> {
  return tx.query(
    `SELECT webhook_id AS "webhookId", url AS "plainUrl", sealed_url AS "sealedUrl", s.sealed AS secret
       FROM webhook w JOIN webhook_secret s USING (webhook_id)
      WHERE sealed_url IS NULL AND s.expires_at IS NULL ORDER BY s.created_at DESC LIMIT 100 FOR NO KEY UPDATE OF w SKIP LOCKED`,
  );
}

/** Deletes a webhook with its secrets, waiting deliveries and subscriptions. Returns the ids of those subscriptions. */
export async function deleteWebhook(tx: Tx, webhookId: string): Promise<string[]> {
  const [ended] = await tx.query<[{ id: string }[], number]>(
    'DELETE FROM subscription WHERE webhook_id = $1 RETURNING subscription_id AS id',
    [webhookId],
  );
  await tx.getRepository(Webhook).delete({ webhookId });
  return ended.map(({ id }) => id);
}
