import { Injectable } from '@nestjs/common';
import { erasedAmong, Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { Clock } from '@safeguard/platform';
import type { EventOccasion } from '../subscription/match-subscriptions.js';
import { Subscriptions } from '../subscription/subscriptions.service.js';
import { DeliveryService } from './delivery.service.js';

export type ToldEvent = EventOccasion & { readonly caseRef: string | null; readonly at: string };

/** Deliveries of events that are no alerts. */
@Injectable()
export class EventDeliveryService {
  constructor(
    private readonly inbox: Inbox,
    private readonly subscriptions: Subscriptions,
    private readonly deliveries: DeliveryService,
    private readonly clock: Clock,
  ) {}

  /** Without a subscriber nothing is written, not even that it was seen: there is no effect that could be doubled. */
  async tell<T>(batch: readonly Received<T>[], eventOf: (message: T) => ToldEvent): Promise<void> {
    await this.subscriptions.follow();
    const wanted = batch.filter((received) => this.subscriptions.toTellEvent(eventOf(received.data)).length > 0);
    await this.inbox.batch(wanted, async (tx, _fresh, received) => {
      const events = received.map(({ id, data }) => ({ id, event: eventOf(data) }));
      const erased = await erasedAmong(
        tx,
        events.flatMap(({ event }) => event.caseRef ?? []),
      );
      const kept = events.filter(({ event }) => !erased.has(event.caseRef?.toLowerCase() ?? ''));
      const occasions = kept.map(({ id, event }) => {
        const { topic, caseRef, country, state, at } = event;
        const about = { code: topic, caseRef, country, state, occurredAt: new Date(at).toISOString() };
        const notice = { kind: 'event', severity: null, alertId: null, version: null, dueAt: null, count: 1, ...about } as const;
        return { occasion: `event:${id}`, notice, to: this.subscriptions.toTellEvent(event) };
      });
      await this.deliveries.write(tx, occasions, this.clock.now());
    });
  }
}
