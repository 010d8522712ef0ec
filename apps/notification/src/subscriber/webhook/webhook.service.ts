import { Injectable } from '@nestjs/common';
import { Commitments } from '@safeguard/audit';
import type { Caller } from '@safeguard/identity';
import { changesBetween, lockName, recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, Problem } from '@safeguard/platform';
import type { PageQuery } from '@safeguard/platform';
import { WebhookClient } from '../../channel/webhook.client.js';
import { DeliveryLog } from '../../delivery/delivery-log.service.js';
import { DeliveryService } from '../../delivery/delivery.service.js';
import type { DeliveryPage, TestView, WebhookDto, WebhookList, WebhookSecretView, WebhookView } from './webhook.dto.js';
import { WebhookAddresses } from '../../channel/webhook/webhook-addresses.service.js';
import { WebhookSecrets } from '../../channel/webhook/webhook-secrets.service.js';
import { WebhookStore } from '../../channel/webhook/webhook.store.js';
import type { StoredAddress, Webhook } from '../../channel/webhook/webhook.store.js';

const MAX_WEBHOOKS = 10;
const TEST = { kind: 'test', code: 'webhook.test', severity: null, alertId: null, caseRef: null, country: null, state: null } as const;

/** Manages a caller's webhooks. Subscriptions decide which events they receive. */
@Injectable()
export class WebhookService {
  constructor(
    private readonly transactions: Transactions,
    private readonly store: WebhookStore,
    private readonly addresses: WebhookAddresses,
    private readonly secrets: WebhookSecrets,
    private readonly deliveries: DeliveryService,
    private readonly log: DeliveryLog,
    private readonly client: WebhookClient,
    private readonly commitments: Commitments,
    private readonly clock: Clock,
  ) {}

  async list(caller: Caller): Promise<WebhookList> {
    const rows = await this.transactions.run(caller, (tx) => this.store.listOf(tx, caller));
    return { items: rows.map((row) => this.viewOf(row)) };
  }

  create(caller: Caller, { url }: WebhookDto): Promise<WebhookSecretView> {
    const refusal = this.client.refusalReason(url);
    if (refusal !== null) throw invalidField('#/url', 'webhook-address', refusal);
    return this.transactions.answer(caller, async (tx) => {
      const { organisation, userId, roles } = caller;
      // Without the lock, concurrent requests could together exceed the limit.
      await lockName(tx, `webhooks:${userId}`);
      if ((await this.store.listOf(tx, caller)).length >= MAX_WEBHOOKS) {
        throw new Problem('too-many-webhooks', 409, `You can have at most ${MAX_WEBHOOKS} webhooks. Remove one first.`);
      }
      const at = this.clock.now();
      const webhookId = newId();
      const address = { webhookId, plainUrl: '', sealedUrl: this.addresses.encrypt(webhookId, url) };
      await this.store.insert(tx, { ...address, organisation, userId, roles, state: 'active', createdAt: at });
      const secret = await this.secrets.rotate(tx, webhookId, at);
      await this.record(tx, caller, 'webhook.create', address);
      return { webhookId, secret };
    });
  }

  remove(caller: Caller, webhookId: string): Promise<void> {
    return this.withOwnWebhook(caller, webhookId, async (tx, row) => {
      await this.log.endFailure(tx, webhookId);
      await this.record(tx, caller, 'webhook.remove', row, { subscriptions: await this.store.delete(tx, webhookId) });
    });
  }

  rotate(caller: Caller, webhookId: string): Promise<WebhookSecretView> {
    return this.withOwnWebhook(caller, webhookId, async (tx, row) => {
      await this.record(tx, caller, 'webhook.rotate', row);
      await this.addresses.reencrypt(tx, row);
      return { webhookId, secret: await this.secrets.rotate(tx, webhookId, this.clock.now()) };
    });
  }

  /** Queues a test event that concerns no case. For a disabled webhook it waits like any other delivery. */
  test(caller: Caller, webhookId: string): Promise<TestView> {
    return this.withOwnWebhook(caller, webhookId, async (tx, row) => {
      const deliveryId = await this.deliveries.writeTest(tx, webhookId, { ...TEST, dueAt: null, count: 1 }, this.clock.now());
      await this.record(tx, caller, 'webhook.test', row, { deliveryId });
      return { deliveryId };
    });
  }

  activate(caller: Caller, webhookId: string): Promise<WebhookView> {
    return this.withOwnWebhook(caller, webhookId, async (tx, row) => {
      this.addresses.decryptOrThrow(row);
      const active = { state: 'active', disabledAt: null, disabledReason: null } as const;
      await this.store.update(tx, webhookId, active);
      await this.log.endFailure(tx, webhookId);
      await this.record(tx, caller, 'webhook.activate', row, { changes: changesBetween(row, active) });
      return this.viewOf(Object.assign(row, active));
    });
  }

  deliveriesOf(caller: Caller, webhookId: string, page: PageQuery): Promise<DeliveryPage> {
    return this.transactions.run(caller, async (tx) => {
      await this.lockOwn(tx, caller, webhookId);
      return this.log.page(tx, webhookId, page);
    });
  }

  private withOwnWebhook<T>(caller: Caller, webhookId: string, work: (tx: Tx, row: Webhook) => Promise<T>): Promise<T> {
    return this.transactions.answer(caller, async (tx) => work(tx, await this.lockOwn(tx, caller, webhookId)));
  }

  private viewOf(row: Webhook): WebhookView {
    const { webhookId, state, disabledReason, disabledAt, createdAt } = row;
    return { webhookId, url: this.addresses.decryptOrNull(row), state, disabledReason, disabledAt, createdAt };
  }

  /**
   * Records a webhook action in the audit log. The log holds only a cryptographic commitment to the URL, which may contain the receiver's
   * secret.
   */
  private record(tx: Tx, caller: Caller, action: string, row: StoredAddress, extraDetail: object = {}): Promise<void> {
    const detail = { ...this.commitments.replaceFields({ url: this.addresses.decryptOrNull(row) }, 'url'), ...extraDetail };
    return recordAudit(tx, { action, caller, subject: row.webhookId, detail }, this.clock.now());
  }

  private async lockOwn(tx: Tx, caller: Caller, webhookId: string): Promise<Webhook> {
    const row = await this.store.lockOwn(tx, caller, webhookId);
    if (row === null) throw new Problem('not-found', 404, 'There is no such webhook of yours.');
    return row;
  }
}
