import { Injectable } from '@nestjs/common';
import type { BarsChanged } from '@safeguard/contracts';
import { erasedAmong, Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { alertSettled } from './alert-messages.js';
import { AlertService } from './alert.service.js';
import { closeOfBarred, dropFromDigests, dropWaiting, noteBars } from './bar.queries.js';
import { raiseAnew } from './hand-over.service.js';

/**
 * A partner that is kept from a case finds its alerts closed, as when their cause is gone: if they vanished it could tell what she said.
 * For everybody else they go on as new ones.
 */
@Injectable()
export class BarService {
  constructor(
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async hear(tx: Tx, messages: readonly BarsChanged[]): Promise<void> {
    const [caseRefs, at] = [messages.map(({ caseRef }) => caseRef), this.clock.now()];
    const erased = await erasedAmong(tx, caseRefs);
    await noteBars(
      tx,
      messages.filter(({ caseRef }) => !erased.has(caseRef.toLowerCase())),
    );
    const closed = await closeOfBarred(tx, caseRefs, at);
    await dropWaiting(tx, caseRefs);
    await dropFromDigests(tx, caseRefs);
    await this.outbox.add(
      tx,
      closed.map((alert) => alertSettled(alert, at)),
    );
    await raiseAnew(
      this.alerts,
      tx,
      closed.filter(({ isSeenTo }) => !isSeenTo),
    );
  }
}
