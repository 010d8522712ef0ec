import { Injectable } from '@nestjs/common';
import type { AttentionCleared } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { alertSettled } from './alert-messages.js';
import { closeEmptyGroups } from './alert.queries.js';
import { AlertService } from './alert.service.js';
import { clearAlerts, closeMissed } from './clearing.queries.js';
import type { ClearedAlert } from './clearing.queries.js';
import { withThoseAbove } from './gone-up.js';
import { lastSaid } from './hand-over.service.js';
import { settleGroups } from './storm.queries.js';

/**
 * An alert ends with its cause. A raise that overtook the clearing looked like a repetition and was told to nobody: it becomes the new alert
 * that it would have been in the right order, since whoever took on the first knows nothing of the second.
 */
@Injectable()
export class ClearingService {
  constructor(
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async hear(tx: Tx, cleared: readonly AttentionCleared[]): Promise<void> {
    const at = this.clock.now();
    await this.settle(tx, await clearAlerts(tx, cleared, at), at);
  }

  async closeMissed(tx: Tx, since: Date, at: Date): Promise<void> {
    await this.settle(tx, await closeMissed(tx, since, at), at);
  }

  private async settle(tx: Tx, closed: readonly ClearedAlert[], at: Date): Promise<void> {
    const groups = [...(await closeEmptyGroups(tx, at)), ...(await settleGroups(tx, null, at))];
    await this.outbox.add(
      tx,
      [...closed, ...groups].map((alert) => alertSettled(withThoseAbove(alert), at)),
    );
    const back = closed.filter(({ isBack }) => isBack).map(lastSaid);
    await this.alerts.raise(tx, back);
  }
}
