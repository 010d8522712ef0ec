import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { DeliveryService } from '../delivery/delivery.service.js';
import { OnDuty } from '../organisation/on-duty.service.js';
import type { Contact } from '../organisation/on-duty.service.js';
import { Presence, stillHereOn } from '../presence/presence.service.js';
import type { AlertOccasion } from '../subscription/match-subscriptions.js';
import { Subscriptions } from '../subscription/subscriptions.service.js';
import type { ToldSubscription } from '../subscription/subscriptions.service.js';
import { passOn } from './alert.queries.js';
import { isAddressed, reaches, withoutThoseItIsAbout } from './audience.js';
import { turnOnDuty } from './escalation.js';
import { noticeOf } from './notice-of.js';
import type { NewAlert } from './storm.service.js';

type TellableAlert = AlertOccasion & Parameters<typeof noticeOf>[0] & Pick<NewAlert, 'escalations'>;

interface Told<A> {
  readonly alert: A;
  readonly to: readonly ToldSubscription[];
}

/** Who is told of an alert that is news to them. */
@Injectable()
export class AlertTelling {
  constructor(
    private readonly subscriptions: Subscriptions,
    private readonly deliveries: DeliveryService,
    private readonly duty: OnDuty,
    private readonly presence: Presence,
  ) {}

  /**
   * Of alerts that were just raised. What is critical, was sent to nobody who is here and is for nobody who was here lately goes up now, not
   * when its time is over; whom it is about does not count.
   */
  async tellRaised(tx: Tx, alerts: readonly NewAlert[], at: Date): Promise<void> {
    const told = await this.tell(tx, alerts, at);
    const counted = this.duty.roster.hereSince(stillHereOn(at));
    const unsent = told
      .filter(({ alert }) => alert.severity === 'critical')
      .map(({ alert, to }) => ({ alertId: alert.alertId, to, audience: withoutThoseItIsAbout(alert) }))
      .filter(({ to, audience }) => !to.some((each) => reaches(audience, each)) && counted.at(audience, 1).length === 0);
    if (unsent.length === 0) return;
    const readers = await this.presence.readers(tx);
    const unseen = unsent.filter(({ audience }) => !readers.some((reader) => isAddressed(audience, reader)));
    await passOn(
      tx,
      unseen.map(({ alertId }) => alertId),
      at,
    );
  }

  /** Whoever of the audience subscribed, and of what is urgent whoever is first on duty. */
  async tell<A extends TellableAlert>(tx: Tx, alerts: readonly A[], at: Date): Promise<Told<A>[]> {
    const told = alerts.map((alert) => ({
      alert,
      occasion: `raised:${alert.alertId}`,
      notice: noticeOf(alert, 'raised'),
      to: this.subscriptions.toTell(alert),
    }));
    await this.deliveries.write(tx, told, at);
    const called = told.flatMap(({ alert, occasion, notice }) => this.toCall(alert).map((contact) => ({ occasion, notice, contact })));
    await this.deliveries.writeDuty(tx, called, at);
    return told;
  }

  /** One that is raised anew after it had gone up is past the turns of those further down the order: they would never be called. */
  private toCall({ audience, acknowledgeBy, severity, escalations }: TellableAlert): Contact[] {
    if (acknowledgeBy === null) return [];
    if (escalations !== undefined) return this.duty.roster.all(audience);
    return this.duty.roster.at(audience, turnOnDuty(severity, 0));
  }
}
