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

/** AL-43 where due work of this service keeps failing or hangs: nobody misses an alarm that was never raised. */
export class StalledWork {
  private readonly logger = new Logger('StalledWork');

  constructor(
    private readonly service: ServiceName,
    private readonly modules: ModulesContainer,
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Asked once a minute. Never rejects. */
  async look(): Promise<void> {
    try {
      // Looked for inside, so that minutes in which the database is away for everybody count against no task.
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

  /** Names of tasks, as reasons are written. */
  private stalled(): string[] {
    const provided = [...this.modules.values()].flatMap(({ providers }) => [...providers.values()].map(({ instance }) => instance));
    return [...new Set(provided)]
      .flatMap((each) => (each instanceof DueTasks ? each.lookForStalled() : []))
      .map((task) => task.replace(/[^a-z]+/gi, '-').slice(0, LONGEST_REASON));
  }

  /** One a day for a task, however often and by however many replicas it is said. */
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
