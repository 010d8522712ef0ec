import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import { SEVERITIES } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, PolledGauge } from '@safeguard/platform';
import { overdueAlerts } from './overdue.queries.js';

const overdue = new PolledGauge(
  'notification_alerts_overdue',
  'Unacknowledged alerts that are past their deadline or escalated.',
  'severity',
);

@Injectable()
export class AlertMetrics implements OnModuleInit, OnModuleDestroy {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    overdue.watch(async () => {
      const rows = await this.transactions.run(SYSTEM, (tx) => overdueAlerts(tx, this.clock.now()));
      return SEVERITIES.map((severity) => [severity, rows.find((row) => row.severity === severity)?.count ?? 0]);
    });
  }

  onModuleDestroy(): void {
    overdue.unwatch();
  }
}
