import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Webhook } from './webhook.entity.js';
import { deleteWebhook } from './webhook.queries.js';

export type { StoredAddress, Webhook } from './webhook.entity.js';

/** Reads and writes the webhooks that belong to a user. */
@Injectable()
export class WebhookStore {
  listOf(tx: Tx, { organisation, userId }: Caller): Promise<Webhook[]> {
    return tx.getRepository(Webhook).find({ where: { organisation, userId }, order: { createdAt: 'ASC', webhookId: 'ASC' } });
  }

  lockOwn(tx: Tx, { organisation, userId }: Caller, webhookId: string): Promise<Webhook | null> {
    return tx.getRepository(Webhook).findOne({ where: { webhookId, organisation, userId }, lock: { mode: 'pessimistic_write' } });
  }

  async insert(tx: Tx, webhook: Partial<Webhook>): Promise<void> {
    await tx.getRepository(Webhook).insert(webhook);
  }

  async update(tx: Tx, webhookId: string, changes: Partial<Webhook>): Promise<void> {
    await tx.getRepository(Webhook).update({ webhookId }, changes);
  }

  /** Returns the ids of the subscriptions that end with the webhook. */
  delete(tx: Tx, webhookId: string): Promise<string[]> {
    return deleteWebhook(tx, webhookId);
  }
}
