import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { ALERTS, AttentionRaised, dayOf, messageOf } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions } from '@safeguard/persistence';
import { DueTasks } from '@safeguard/platform';
import type { Clock } from '@safeguard/platform';
import type { Outbox } from './outbox.js';

const LONGEST_REASON = 40;

/** Raises AL-43 if this service's due work keeps failing or hangs. Otherwise the alerts that it fails to raise would go unnoticed. */
export class StalledWork {
  private readonly logger = new Logger('StalledWork');

  constructor(
    private readonly service: ServiceName,
    private readonly modules: ModulesContainer,
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Runs once a minute. Never rejects. */
  async check(): Promise<void> {
    try {
      // Checks inside the transaction, so that minutes of a database outage count against no task.
      await this.transactions.run(SYSTEM, (tx) =>
        this.outbox.add(
          tx,
          this.stalled().map((task) => this.alert(task)),
        ),
      );
    } catch (error) {
      this.logger.warn({ err: error }, 'whether due work goes on is not known');
    }
  }

  /** Returns the names of stalled tasks, formatted as alert reasons. */
  private stalled(): string[] {
    const provided = [...this.modules.values()].flatMap(({ providers }) => [...providers.values()].map(({ instance }) => instance));
    return [...new Set(provided)]
      .flatMap((each) => (each instanceof DueTasks ? each.findStalled() : []))
      .map((task) => task.replace(/[^a-z]+/gi, '-').slice(0, LONGEST_REASON));
  }

  /** Builds the alert. Its key allows one alert per task and day, however often and by however many replicas it is raised. */
  private alert(task: string): AttentionRaised {
    const at = this.clock.now();
    const { severity, audience } = ALERTS['AL-43'];
    return messageOf(AttentionRaised, {
      code: 'AL-43',
      severity,
      dedupeKey: `AL-43:${this.service}:${task}:${dayOf(at)}`,
      caseRef: null,
      country: null,
      dueAt: null,
      audience: audience.map((role) => ({ role })),
      reasons: [this.service, task],
      at: at.toISOString(),
    });
  }
}
