import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { wantsAlert } from './match-subscriptions.js';
import type { AlertOccasion } from './match-subscriptions.js';
import { ownSubscriptions } from './subscription.queries.js';

/** Filters a user's alerts by their in-app subscriptions. */
@Injectable()
export class OwnSubscriptions {
  constructor(private readonly transactions: Transactions) {}

  async choose<A extends AlertOccasion>(caller: Caller, alerts: readonly A[]): Promise<A[]> {
    const rows = await this.transactions.run(caller, (tx) => ownSubscriptions(tx, caller.userId, caller.organisation));
    const inApp = rows.filter((row) => row.channel === 'in-app');
    return alerts.filter((alert) => inApp.some((subscription) => wantsAlert(subscription, alert)));
  }
}
