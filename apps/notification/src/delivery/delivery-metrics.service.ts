import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, metrics, PolledGauge } from '@safeguard/platform';
import { Counter } from 'prom-client';
import { PUSH_CHANNELS } from '../channel/outgoing.js';
import { undeliveredIn } from './undelivered.queries.js';

const waiting = new PolledGauge('notification_undelivered', 'Messages that are due or being retried.', 'channel');
const age = new PolledGauge('notification_undelivered_age_seconds', 'Age of the oldest message that is due or being retried.', 'channel');

export const abandonedTotal = new Counter({
  name: 'notification_abandoned_total',
  help: 'Messages that were given up.',
  labelNames: ['channel'] as const,
  registers: [metrics],
});
// Initialises each counter to 0, because Prometheus detects no increase in a series that begins at 1.
for (const channel of PUSH_CHANNELS) abandonedTotal.inc({ channel }, 0);

@Injectable()
export class DeliveryMetrics implements OnModuleInit, OnModuleDestroy {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    const read = () => this.transactions.run(SYSTEM, (tx) => undeliveredIn(tx, PUSH_CHANNELS, this.clock.now()));
    waiting.watch(async () => (await read()).map(({ channel, count }) => [channel, count]));
    age.watch(async () => (await read()).map(({ channel, ageSeconds }) => [channel, ageSeconds]));
  }

  onModuleDestroy(): void {
    for (const gauge of [waiting, age]) gauge.unwatch();
  }
}
