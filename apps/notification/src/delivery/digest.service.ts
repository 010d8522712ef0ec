import { Injectable } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { collectDigest, dueDigests, forgetDeliveries, insertDeliveries } from './delivery.queries.js';

/** What one mail lists; of the rest it says how many there are. */
const MOST_ITEMS = 50;
const SUBSCRIPTIONS_AT_ONCE = 20;
const KEPT_DAYS = 90;
const FORGET_AT_ONCE = 1_000;

/** Puts together what was collected for later, and forgets what is long settled. */
@Injectable()
export class DigestService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Returns how many subscriptions got theirs. */
  async collectDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await dueDigests(tx, at, SUBSCRIPTIONS_AT_ONCE);
      for (const subscriptionId of due) {
        const digest = await collectDigest(tx, subscriptionId, at, MOST_ITEMS);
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

  async forget(): Promise<number> {
    const before = new Date(this.clock.now().getTime() - KEPT_DAYS * DAY_MS);
    return this.transactions.run(SYSTEM, (tx) => forgetDeliveries(tx, before, FORGET_AT_ONCE));
  }
}
