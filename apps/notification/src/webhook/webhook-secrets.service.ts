import { Injectable } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { randomBytes } from 'node:crypto';
import { IsNull, Not } from 'typeorm';
import { SecretBox } from '../secret/secret-box.service.js';
import { WebhookSecret } from './webhook-secret.entity.js';

/** Both secrets sign for so long, so that a receiver can change over without missing anything. */
const OVERLAP_MS = DAY_MS;

/** Read anew so often; until then another replica's rotation is covered by the overlap. */
const REMEMBERED = { max: 1_000, ttl: 5_000 };

const placeOf = (webhookId: string): string => `webhook:${webhookId}`;

/** What webhooks are signed with; sealed in the database, shown once. */
@Injectable()
export class WebhookSecrets {
  private readonly remembered = new LRUCache<string, WebhookSecret[]>(REMEMBERED);

  constructor(
    private readonly transactions: Transactions,
    private readonly box: SecretBox,
  ) {}

  /** A new secret; those before it sign along for a day, the one before last no more. */
  async rotate(tx: Tx, webhookId: string, at: Date): Promise<string> {
    const secret = `whsec_${randomBytes(32).toString('base64')}`;
    const secrets = tx.getRepository(WebhookSecret);
    await secrets.delete({ webhookId, expiresAt: Not(IsNull()) });
    await secrets.update({ webhookId }, { expiresAt: new Date(at.getTime() + OVERLAP_MS) });
    await secrets.insert({ secretId: newId(), webhookId, sealed: this.box.seal(placeOf(webhookId), secret), createdAt: at });
    this.remembered.delete(webhookId);
    return secret;
  }

  /** Newest first. One on its way out that does not open is left out: its key may be retired already. */
  async usable(webhookId: string, at: Date): Promise<string[]> {
    let known = this.remembered.get(webhookId);
    if (known === undefined) {
      known = await this.transactions.run(SYSTEM, (tx) =>
        tx.getRepository(WebhookSecret).find({ where: { webhookId }, order: { createdAt: 'DESC', expiresAt: 'DESC' }, take: 3 }),
      );
      this.remembered.set(webhookId, known);
    }
    return known
      .filter(({ sealed, expiresAt }) => expiresAt === null || (expiresAt > at && this.opens(webhookId, sealed)))
      .map(({ sealed }) => this.box.open(placeOf(webhookId), sealed));
  }

  opens(webhookId: string, sealed: Buffer): boolean {
    try {
      this.box.open(placeOf(webhookId), sealed);
      return true;
    } catch {
      return false;
    }
  }
}
