import { Injectable } from '@nestjs/common';
import { addMonths, dayOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { RetentionClock } from '../../vault/key-store/retention-clock.service.js';
import { reportDueAt } from './deadlines.js';
import { recommendationNoLongerOverdue, recommendationOverdue, reportNoLongerOverdue, reportOverdue } from './mission-alerts.js';
import { awaitingReport, markAlerted } from './mission.queries.js';
import { deleteMadeBefore, markMissedDeadlines } from './recommendation.queries.js';
import type { AlertChange } from './recommendation.queries.js';

const BATCH = 200;

/**
 * Keeps the alerts for overdue recommendations (AL-63) and reports (AL-64) in step with the deadlines. Each method returns how many records
 * it changed.
 */
@Injectable()
export class MonitoringDeadlines {
  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly retentionClock: RetentionClock,
  ) {}

  watchReports(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const now = this.clock.now();
      const alerts: object[] = [];
      for (const mission of await awaitingReport(tx, now)) {
        const dueAt = reportDueAt(mission);
        const isOverdue = dueAt !== null && dueAt < now;
        if (isOverdue !== mission.isAlerted && (await markAlerted(tx, mission.missionId, isOverdue)))
          alerts.push(isOverdue ? reportOverdue(mission, dueAt, now) : reportNoLongerOverdue(mission, now));
      }
      await this.outbox.add(tx, alerts);
      return alerts.length;
    });
  }

  watchRecommendations(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => this.announce(tx, await markMissedDeadlines(tx, dayOf(this.clock.now()), BATCH)));
  }

  async deleteExpiredRecommendations(): Promise<number> {
    const before = addMonths(await this.retentionClock.now(), -PROCESS_RULES.monitoring.recommendationMonths);
    return this.transactions.run(SYSTEM, async (tx) => this.announce(tx, await deleteMadeBefore(tx, before)));
  }

  private async announce(tx: Tx, changes: readonly AlertChange[]): Promise<number> {
    const now = this.clock.now();
    const alerts = changes.flatMap(({ before, after, ...recommendation }) => [
      ...(before === null ? [] : [recommendationNoLongerOverdue(recommendation, before, now)]),
      ...(after === null ? [] : [recommendationOverdue(recommendation, after, now)]),
    ]);
    await this.outbox.add(tx, alerts);
    return changes.length;
  }
}
