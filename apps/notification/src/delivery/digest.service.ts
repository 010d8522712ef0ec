import { Injectable } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { collectDigest, dueDigests, deleteOldDeliveries, insertDeliveries } from './delivery.queries.js';

/** The most items that one mail lists. The rest are only counted. */
const MAX_ITEMS = 50;
const SUBSCRIPTION_BATCH_SIZE = 20;
const RETENTION_DAYS = 90;
const DELETE_BATCH_SIZE = 1_000;

/** Assembles collected deliveries into digests, and deletes old settled deliveries. */
@Injectable()
export class DigestService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Returns the number of subscriptions whose digest was due. */
  async collectDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await dueDigests(tx, at, SUBSCRIPTION_BATCH_SIZE);
      for (const subscriptionId of due) {
        const digest = await collectDigest(tx, subscriptionId, at, MAX_ITEMS);
        if (digest === undefined) continue;
        const { lane, address, language, timeZone, total, items, firstId } = digest;
        const who = { deliveryId: newId(), subscriptionId, webhookId: null, recipient: `subscription:${subscriptionId}` };
        const what = { occasion: `digest:${firstId}`, content: { kind: 'digest', total, items } } as const;
        const how = { channel: 'email', lane, address, language, timeZone, state: 'pending', attemptAt: at } as const;
        await insertDeliveries(tx, [{ ...who, ...what, ...how }], at);
      }
      return due.length;
    });
  }

  async deleteExpired(): Promise<number> {
    const before = new Date(this.clock.now().getTime() - RETENTION_DAYS * DAY_MS);
    return this.transactions.run(SYSTEM, (tx) => deleteOldDeliveries(tx, before, DELETE_BATCH_SIZE));
  }
}
