import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { SecretBox } from '../secret-box.service.js';
import { WebhookSecrets } from './webhook-secrets.service.js';
import { lockUnencrypted } from './webhook.queries.js';
import { Webhook } from './webhook.entity.js';
import type { StoredAddress } from './webhook.entity.js';

const encryptionLabelOf = (webhookId: string): string => `webhook-address:${webhookId}`;

/** Manages webhook URLs. A URL may contain a secret of the receiver, so it is stored encrypted and never copied into deliveries. */
@Injectable()
export class WebhookAddresses {
  /** The cache needs no expiry, because a webhook's URL never changes. */
  private readonly cache = new LRUCache<string, string>({ max: 1_000 });

  constructor(
    private readonly transactions: Transactions,
    private readonly box: SecretBox,
    private readonly secrets: WebhookSecrets,
  ) {}

  encrypt(webhookId: string, url: string): Buffer {
    return this.box.encrypt(encryptionLabelOf(webhookId), url);
  }

  /** Whether the webhook belongs to this user. Locks it against removal until the commit. */
  async isOwn(tx: Tx, webhookId: string, { organisation, userId }: AccessContext): Promise<boolean> {
    return (
      (await tx.getRepository(Webhook).findOne({ where: { webhookId, organisation, userId }, lock: { mode: 'for_key_share' } })) !== null
    );
  }

  /** Returns undefined for a removed webhook. Throws if the URL cannot be decrypted; the delivery then waits and counts as failed. */
  async urlOf(webhookId: string): Promise<string | undefined> {
    if (!this.cache.has(webhookId)) {
      const stored = await this.transactions.run(SYSTEM, (tx) => tx.getRepository(Webhook).findOneBy({ webhookId }));
      if (stored !== null) this.cache.set(webhookId, this.decrypt(stored));
    }
    return this.cache.get(webhookId);
  }

  /** Returns null if the URL cannot be decrypted, because the owner must still see the webhook to remove it. */
  decryptOrNull(stored: StoredAddress): string | null {
    try {
      return this.decrypt(stored);
    } catch {
      return null;
    }
  }

  /** Returns the user's URLs by webhook id. */
  async urlsOfUser(tx: Tx, organisation: string, userId: string): Promise<Map<string, string | null>> {
    const webhooks = await tx.getRepository(Webhook).findBy({ organisation, userId });
    return new Map(webhooks.map((row) => [row.webhookId, this.decryptOrNull(row)]));
  }

  /** @throws Problem `address-lost` if the URL cannot be decrypted. No action by the owner would then make the webhook deliver. */
  decryptOrThrow(stored: StoredAddress): string {
    const url = this.decryptOrNull(stored);
    if (url === null)
      throw new Problem(
        'address-lost',
        409,
        'The key for this address is missing. Ask the operator to restore it, or register the webhook again.',
      );
    return url;
  }

  /** Encrypts the URL again with the first key. */
  async reencrypt(tx: Tx, stored: StoredAddress): Promise<void> {
    const { webhookId } = stored;
    await tx
      .getRepository(Webhook)
      .update({ webhookId }, { plainUrl: '', sealedUrl: this.encrypt(webhookId, this.decryptOrThrow(stored)) });
  }

  /**
   * Encrypts one batch of the URLs that an older release stored unencrypted. It skips them if the configured key is wrong, because
   * encrypting would destroy the only copy.
   */
  encryptLegacyUrls(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const unencrypted = (await lockUnencrypted(tx)).filter(({ webhookId, secret }) => this.secrets.canDecrypt(webhookId, secret));
      for (const stored of unencrypted) await this.reencrypt(tx, stored);
      return unencrypted.length;
    });
  }

  private decrypt({ webhookId, plainUrl, sealedUrl }: StoredAddress): string {
    return sealedUrl === null ? plainUrl : this.box.decrypt(encryptionLabelOf(webhookId), sealedUrl);
  }
}
