import { Injectable } from '@nestjs/common';
import { AttentionCleared, dayOf, messageOf } from '@safeguard/contracts';
import type { AttentionRaised } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { asSystem, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { SettlementRecordService } from '../country/settlement-record.service.js';
import { keepEventAlerts, takeEnded, takeOfCases } from './event-alert.queries.js';
import { eventAttentions } from './event-attention.js';
import type { EnteredEvent } from './event-attention.js';
import { countriesOnTheWay, enteredSinceLeaving, returnsMetIn } from './met-returns.queries.js';

/** Alerts of events (AL-08), from their beginning to their end. Whoever enters an event learns of no case: the rows are the service's own. */
@Injectable()
export class EventAlerts {
  constructor(
    private readonly transactions: Transactions,
    private readonly settlements: SettlementRecordService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Tells whoever must know of events that were just entered. It takes turns with `catchUp`, or each would commit without seeing the other. */
  async raise(tx: Tx, events: readonly EnteredEvent[]): Promise<void> {
    const countries = events.map(({ country }) => country);
    await this.settlements.awaitHolders(tx, countries);
    const at = this.clock.now();
    const found = await returnsMetIn(tx, countries, at);
    await this.tell(
      tx,
      events.flatMap((event) => eventAttentions(event, found, at).map((alert) => ({ alert, eventId: event.eventId }))),
    );
  }

  /** `catchUp` for departures that were just written: these hold no profile, as reviews do. */
  async catchUpWithDeparted(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    await this.settlements.hold(tx, await countriesOnTheWay(tx, caseRefs));
    await this.catchUp(tx, caseRefs);
  }

  /** A departure, or the way that it takes, may be heard of after the event that met it. The caller holds the profiles on that way. */
  async catchUp(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const at = this.clock.now();
    const met = await enteredSinceLeaving(tx, caseRefs, at);
    await this.tell(
      tx,
      met.flatMap((each) => eventAttentions(each, [each], at).map((alert) => ({ alert, eventId: each.eventId }))),
    );
  }

  private async tell(tx: Tx, raised: readonly { readonly alert: AttentionRaised; readonly eventId: string }[]): Promise<void> {
    if (raised.length === 0) return;
    await asSystem(tx, () =>
      keepEventAlerts(
        tx,
        raised.map(({ alert: { dedupeKey, caseRef }, eventId }) => ({ dedupeKey, eventId, caseRef })),
      ),
    );
    await this.outbox.add(
      tx,
      raised.map(({ alert }) => alert),
    );
  }

  /** Clears what events raised that are over, whoever it was about and wherever they are now. Returns how many alerts. */
  clearEnded(tx: Tx): Promise<number> {
    return this.clear(tx, () => takeEnded(tx, dayOf(this.clock.now())));
  }

  /** An event that has a last day ends without anybody saying so. */
  clearPast(): Promise<number> {
    return this.transactions.run(SYSTEM, (tx) => this.clearEnded(tx));
  }

  /** Of erased persons nothing is kept that says where they were going. */
  clearOf(tx: Tx, caseRefs: readonly string[]): Promise<number> {
    return this.clear(tx, () => takeOfCases(tx, caseRefs));
  }

  private async clear(tx: Tx, take: () => Promise<string[]>): Promise<number> {
    const keys = await asSystem(tx, take);
    const at = this.clock.now().toISOString();
    await this.outbox.add(
      tx,
      keys.map((dedupeKey) => messageOf(AttentionCleared, { dedupeKey, at })),
    );
    return keys.length;
  }
}
