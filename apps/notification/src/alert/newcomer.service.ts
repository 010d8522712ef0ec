import { Injectable } from '@nestjs/common';
import { DAY_MS, MOST_AUDIENCE } from '@safeguard/contracts';
import type { ReturnInvited } from '@safeguard/contracts';
import { erasedAmong, Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { OnDuty } from '../organisation/on-duty.service.js';
import { Subscriptions } from '../subscription/subscriptions.service.js';
import { alertRaised } from './alert-messages.js';
import { AlertTelling } from './alert-telling.service.js';
import { tagsOf } from './audience.js';
import { FOR_INVITED } from './invited.queries.js';
import { dropUnsent, narrowAlerts, noteInvited, unsentOf, widenAlerts } from './newcomer.queries.js';

/**
 * A lawyer, guardian or counsellor comes to a case after it began: what is still open of it and for their role is theirs too. Whoever is
 * invited no more has none of its alerts left.
 */
@Injectable()
export class NewcomerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly subscriptions: Subscriptions,
    private readonly duty: OnDuty,
    private readonly telling: AlertTelling,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async hear(tx: Tx, messages: readonly ReturnInvited[]): Promise<void> {
    const at = this.clock.now();
    const erased = await erasedAmong(
      tx,
      messages.map(({ caseRef }) => caseRef),
    );
    await noteInvited(
      tx,
      messages.filter(({ caseRef }) => !erased.has(caseRef.toLowerCase())),
      at,
    );
    await this.address(tx, at);
  }

  /** Alerts that were handled at the same moment as word of who came or went, and did not see it. Returns 0: one round does it all. */
  reconcile(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      await this.address(tx, new Date(this.clock.now().getTime() - DAY_MS));
      return 0;
    });
  }

  /** What is collected for a digest waits for a day: by then its reader may have been shown out. A digest that is written goes as it is. */
  private async narrow(tx: Tx, since: Date): Promise<void> {
    const narrowed = await narrowAlerts(tx, FOR_INVITED, since);
    if (narrowed.length === 0) return;
    const unsent = await unsentOf(tx, narrowed);
    const ofFormer = unsent.filter((each) => !tagsOf(each).some((tag) => each.tags.includes(tag)));
    await dropUnsent(
      tx,
      ofFormer.map(({ deliveryId }) => deliveryId),
    );
  }

  /** Of cases of which something was said since then. Whoever comes is told of what nobody has taken on. */
  private async address(tx: Tx, since: Date): Promise<void> {
    await this.narrow(tx, since);
    const widened = await widenAlerts(tx, FOR_INVITED, since, MOST_AUDIENCE);
    if (widened.length === 0) return;
    const at = this.clock.now();
    await this.duty.refresh(tx, await this.subscriptions.refresh(tx));
    const news = widened.map(({ newcomers, ...alert }) => ({ ...alert, audience: newcomers }));
    await this.telling.tell(
      tx,
      news.filter(({ state }) => state === 'open'),
      at,
    );
    await this.outbox.add(
      tx,
      news.map((alert) => alertRaised(alert, at)),
    );
  }
}
