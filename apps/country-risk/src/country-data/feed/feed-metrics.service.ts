import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, PolledGauge } from '@safeguard/platform';
import { FeedState } from './feed-state.entity.js';
import { FeedStateService } from './feed-state.service.js';

const age = new PolledGauge(
  'country_feed_age_seconds',
  'Time since the last successful fetch, or since the start if there was none.',
  'source',
);
const interval = new PolledGauge('country_feed_interval_seconds', 'Scheduled time between two fetches.', 'source');

/** Reports how current the feeds are. Feeds that are off have no series. */
@Injectable()
export class FeedMetrics implements OnModuleInit, OnModuleDestroy {
  constructor(
    private readonly feeds: FeedStateService,
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    const { enabled } = this.feeds;
    const startedAt = this.clock.now();
    interval.watch(() => Promise.resolve(enabled.map(({ source, rule }) => [source.source, rule.everyMinutes * 60])));
    age.watch(async () => {
      const states = await this.transactions.run(SYSTEM, (tx) => tx.getRepository(FeedState).find());
      return enabled.map(({ source: { source } }) => {
        const since = states.find((state) => state.source === source)?.succeededAt ?? startedAt;
        return [source, (this.clock.now().getTime() - since.getTime()) / 1_000];
      });
    });
  }

  onModuleDestroy(): void {
    for (const gauge of [age, interval]) gauge.unwatch();
  }
}
