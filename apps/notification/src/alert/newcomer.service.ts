import { Injectable } from '@nestjs/common';
import { DAY_MS, MAX_AUDIENCE } from '@safeguard/contracts';
import type { ReturnInvited } from '@safeguard/contracts';
import { erasedAmong, Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { OnDuty } from '../organisation/on-duty.service.js';
import { Subscriptions } from '../routing/subscription/subscriptions.service.js';
import { alertRaised } from '../routing/alert-messages.js';
import { AlertNotifier } from './alert-notifier.service.js';
import { tagsOf } from '../routing/audience.js';
import { FOR_INVITED } from './invited.queries.js';
import { deleteUnsentDeliveries, narrowAlerts, storeInvited, unsentDeliveriesOf, widenAlerts } from './newcomer.queries.js';

/**
 * Keeps alert audiences in step with invitations. A lawyer, guardian or counsellor who joins a case later receives its unclosed alerts for
 * their role. A user whose invitation ends loses all its alerts.
 */
@Injectable()
export class NewcomerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly subscriptions: Subscriptions,
    private readonly duty: OnDuty,
    private readonly notifier: AlertNotifier,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async onInvitationsChanged(tx: Tx, messages: readonly ReturnInvited[]): Promise<void> {
    const at = this.clock.now();
    const erased = await erasedAmong(
      tx,
      messages.map(({ caseRef }) => caseRef),
    );
    await storeInvited(
      tx,
      messages.filter(({ caseRef }) => !erased.has(caseRef.toLowerCase())),
      at,
    );
    await this.updateAudiences(tx, at);
  }

  /**
   * Repairs alerts that were handled concurrently with an invitation change and missed it. Returns 0, because one round does all the work.
   */
  reconcile(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      await this.updateAudiences(tx, new Date(this.clock.now().getTime() - DAY_MS));
      return 0;
    });
  }

  /**
   * Also deletes unsent deliveries, because a digest collects for up to a day and its reader may lose access meanwhile. A digest that is
   * already assembled is sent unchanged.
   */
  private async removeFormerInvitees(tx: Tx, since: Date): Promise<void> {
    const narrowed = await narrowAlerts(tx, FOR_INVITED, since);
    if (narrowed.length === 0) return;
    const unsent = await unsentDeliveriesOf(tx, narrowed);
    const forFormerInvitees = unsent.filter((each) => !tagsOf(each).some((tag) => each.tags.includes(tag)));
    await deleteUnsentDeliveries(
      tx,
      forFormerInvitees.map(({ deliveryId }) => deliveryId),
    );
  }

  /** Updates the audiences of cases whose invitations changed after `since`. Newly invited users are notified of unacknowledged alerts. */
  private async updateAudiences(tx: Tx, since: Date): Promise<void> {
    await this.removeFormerInvitees(tx, since);
    const widened = await widenAlerts(tx, FOR_INVITED, since, MAX_AUDIENCE);
    if (widened.length === 0) return;
    const at = this.clock.now();
    await this.duty.refresh(tx, await this.subscriptions.refresh(tx));
    const forNewcomers = widened.map(({ newcomers, ...alert }) => ({ ...alert, audience: newcomers }));
    await this.notifier.notify(
      tx,
      forNewcomers.filter(({ state, parties }) => state === 'open' || parties !== null),
      at,
    );
    await this.outbox.add(
      tx,
      forNewcomers.map((alert) => alertRaised(alert, at)),
    );
  }
}
