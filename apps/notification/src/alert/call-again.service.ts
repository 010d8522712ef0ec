import { Injectable } from '@nestjs/common';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { alertSettled } from './alert-messages.js';
import { AlertService } from './alert.service.js';
import { closePutOff } from './call-again.queries.js';
import { lastSaid } from './hand-over.service.js';

const AT_A_TIME = 100;

/** A report that came within the pause is heard late, and not never: whoever took the alert on has not read it. */
@Injectable()
export class CallAgainService {
  constructor(
    private readonly transactions: Transactions,
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Returns how many were raised anew. */
  callDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await closePutOff(tx, at, AT_A_TIME);
      if (due.length === 0) return 0;
      await this.outbox.add(
        tx,
        due.map((alert) => alertSettled(alert, at)),
      );
      await this.alerts.raise(tx, due.map(lastSaid), new Map(due.map(({ dedupeKey, course }) => [dedupeKey, course])));
      return due.length;
    });
  }
}
