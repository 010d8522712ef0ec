import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { ALERTS, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions } from '@safeguard/persistence';
import { dayOf, DueTasks } from '@safeguard/platform';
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
    const provided = new Set(
      [...this.modules.values()].flatMap(({ providers }) => [...providers.values()].map(({ instance }) => instance)),
    );
    const stalled = [...provided].flatMap((each) => (each instanceof DueTasks ? each.lookForStalled() : []));
    if (stalled.length === 0) return;
    try {
      const alerts = stalled.map((task) => this.alert(task.replace(/[^a-z]+/gi, '-').slice(0, LONGEST_REASON)));
      await this.transactions.run(SYSTEM, (tx) => this.outbox.add(tx, alerts));
    } catch (error) {
      this.logger.error({ err: error, stalled }, 'nobody could be told that due work stands still');
    }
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
