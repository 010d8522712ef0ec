import { Injectable } from '@nestjs/common';
import type { AttentionCleared } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { alertSettled } from '../routing/alert-messages.js';
import { closeEmptyGroups } from './alert.queries.js';
import { AlertService } from './alert.service.js';
import { clearAlerts, closeMissed } from './clearing.queries.js';
import type { ClearedAlert } from './clearing.queries.js';
import { withEscalationAudience } from './escalation-state.js';
import { latestRaiseOf } from './hand-over.service.js';
import { settleGroups } from './storm.queries.js';

/**
 * Closes an alert when its cause is resolved. If a later raise arrived before the clearing message, it was treated as a duplicate and
 * notified nobody. It is now raised as a new alert, because the user who acknowledged the first alert has not seen it.
 */
@Injectable()
export class ClearingService {
  constructor(
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async onCleared(tx: Tx, cleared: readonly AttentionCleared[]): Promise<void> {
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
      [...closed, ...groups].map((alert) => alertSettled(withEscalationAudience(alert), at)),
    );
    const back = closed.filter(({ isBack }) => isBack).map(latestRaiseOf);
    await this.alerts.raise(tx, back);
  }
}
