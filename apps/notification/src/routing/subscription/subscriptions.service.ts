import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { criticalAlertCutoff, activeCutoff } from '../presence/presence.service.js';
import { wantsAlert, wantsEvent, withoutReplacedDefaults } from './match-subscriptions.js';
import type { AlertOccasion, EventOccasion } from './match-subscriptions.js';
import { allSubscriptions, subscriptionVersion } from './subscription.queries.js';
import type { SubscriptionRow } from './subscription.queries.js';

/** `isAway` means that the subscriber has not signed in for a long time, and is told only that there is an alert. */
export type NotifiedSubscription = SubscriptionRow & { readonly isAway: boolean };

/** Caches all subscriptions in memory, because hundreds of events a second are matched against them and most match none. */
@Injectable()
export class Subscriptions {
  private version = '';
  private readsBegun = 0;
  private latestAppliedRead = 0;
  private pushed: readonly SubscriptionRow[] = [];

  constructor(
    private readonly transactions: Transactions,
    @InjectDataSource() private readonly dataSource: DataSource,
    private readonly clock: Clock,
  ) {}

  /** Reloads the subscriptions if they have changed. The check runs outside a transaction, because changes are rare. */
  async refreshIfChanged(): Promise<void> {
    if ((await subscriptionVersion(this.dataSource.manager)) !== this.version)
      await this.transactions.run(SYSTEM, (tx) => this.refresh(tx));
  }

  /** Reloads the subscriptions if they have changed, as this transaction sees them. Returns their version, which `OnDuty` uses too. */
  async refresh(tx: Tx): Promise<string> {
    const version = await subscriptionVersion(tx);
    if (version === this.version) return version;
    const read = ++this.readsBegun;
    const all = await allSubscriptions(tx);
    // Discards this read if a later read has already been applied. Comparing versions would not work, because a database restore lowers
    // them.
    if (read < this.latestAppliedRead) return version;
    this.latestAppliedRead = read;
    this.pushed = all.filter((subscription) => subscription.channel !== 'in-app');
    this.version = version;
    return version;
  }

  /** Returns the subscriptions to notify. Critical alerts also go to absent users, who may be responsible for the person. */
  matchingAlert(alert: AlertOccasion): NotifiedSubscription[] {
    const now = this.clock.now();
    const wanted = this.matchingActiveSince(alert.severity === 'critical' ? criticalAlertCutoff(now) : activeCutoff(now), (subscription) =>
      wantsAlert(subscription, alert),
    );
    return withoutReplacedDefaults(wanted).map((each) => ({
      ...each,
      isAway: each.ownerSeenOn === null || each.ownerSeenOn < activeCutoff(now),
    }));
  }

  matchingEvent(event: EventOccasion): SubscriptionRow[] {
    return this.matchingActiveSince(activeCutoff(this.clock.now()), (subscription) => wantsEvent(subscription, event));
  }

  /** Returns one subscription for each of a user's e-mail addresses and phone numbers. */
  mailboxesOf(userId: string, organisation: string): SubscriptionRow[] {
    const own = this.pushed.filter((each) => each.userId === userId && each.organisation === organisation && each.channel !== 'webhook');
    return [...new Map(own.map((each) => [each.address, each])).values()];
  }

  private matchingActiveSince(day: string, isWanted: (subscription: SubscriptionRow) => boolean): SubscriptionRow[] {
    return this.pushed.filter((each) => isWanted(each) && each.ownerSeenOn !== null && each.ownerSeenOn >= day);
  }
}
