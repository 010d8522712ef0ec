import { Injectable } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { randomBytes } from 'node:crypto';
import { IsNull, Not } from 'typeorm';
import { SecretBox } from '../secret-box.service.js';
import { WebhookSecret } from './webhook-secret.entity.js';

/** Both secrets sign for this long, so that a receiver can switch without missing events. */
const OVERLAP_MS = DAY_MS;

/** The cache expires quickly. Until it does, the overlap covers a rotation by another replica. */
const CACHE_OPTIONS = { max: 1_000, ttl: 5_000 };

const encryptionLabelOf = (webhookId: string): string => `webhook:${webhookId}`;

/** Manages the signing secrets of webhooks. They are stored encrypted and shown only once. */
@Injectable()
export class WebhookSecrets {
  private readonly cache = new LRUCache<string, WebhookSecret[]>(CACHE_OPTIONS);

  constructor(
    private readonly transactions: Transactions,
    private readonly box: SecretBox,
  ) {}

  /** Creates a new secret. The previous one keeps signing for a day, and any older one stops. */
  async rotate(tx: Tx, webhookId: string, at: Date): Promise<string> {
    const secret = `whsec_${randomBytes(32).toString('base64')}`;
    const secrets = tx.getRepository(WebhookSecret);
    await secrets.delete({ webhookId, expiresAt: Not(IsNull()) });
    await secrets.update({ webhookId }, { expiresAt: new Date(at.getTime() + OVERLAP_MS) });
    await secrets.insert({ secretId: newId(), webhookId, sealed: this.box.encrypt(encryptionLabelOf(webhookId), secret), createdAt: at });
    this.cache.delete(webhookId);
    return secret;
  }

  /** Returns the valid secrets, newest first. An expiring secret that cannot be decrypted is skipped, because its key may be retired. */
  async usable(webhookId: string, at: Date): Promise<string[]> {
    let known = this.cache.get(webhookId);
    if (known === undefined) {
      known = await this.transactions.run(SYSTEM, (tx) =>
        tx.getRepository(WebhookSecret).find({ where: { webhookId }, order: { createdAt: 'DESC', expiresAt: 'DESC' }, take: 3 }),
      );
      this.cache.set(webhookId, known);
    }
    return known
      .filter(({ sealed, expiresAt }) => expiresAt === null || (expiresAt > at && this.canDecrypt(webhookId, sealed)))
      .map(({ sealed }) => this.box.decrypt(encryptionLabelOf(webhookId), sealed));
  }

  canDecrypt(webhookId: string, sealed: Buffer): boolean {
    try {
      this.box.decrypt(encryptionLabelOf(webhookId), sealed);
      return true;
    } catch {
      return false;
    }
  }
}
