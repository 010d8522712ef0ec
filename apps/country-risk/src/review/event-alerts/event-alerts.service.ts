import { Injectable } from '@nestjs/common';
import { AttentionCleared, dayOf, messageOf } from '@safeguard/contracts';
import type { AttentionRaised } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { asSystem, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { SettlementRecordService } from '../../country/settlement-record.service.js';
import { insertEventAlerts, deleteEndedAlerts, deleteCaseAlerts } from './event-alert.queries.js';
import { buildEventAlerts } from './build-event-alerts.js';
import type { EnteredEvent } from './build-event-alerts.js';
import { countriesOnRoute, eventsSinceDeparture, findAffectedReturns } from './affected-returns.queries.js';

/**
 * Raises and clears the alerts for country events (AL-08). Alert rows are written as the system, so the user who enters an event learns
 * nothing about any case.
 */
@Injectable()
export class EventAlerts {
  constructor(
    private readonly transactions: Transactions,
    private readonly settlements: SettlementRecordService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Raises the alerts for newly entered events. Runs serialised with `catchUp`, because otherwise each transaction could commit without
   * seeing the other's writes.
   */
  async raise(tx: Tx, events: readonly EnteredEvent[]): Promise<void> {
    const countries = events.map(({ country }) => country);
    await this.settlements.awaitHolders(tx, countries);
    const at = this.clock.now();
    const found = await findAffectedReturns(tx, countries, at);
    await this.publishAlerts(
      tx,
      events.flatMap((event) => buildEventAlerts(event, found, at).map((alert) => ({ alert, eventId: event.eventId }))),
    );
  }

  /**
   * Runs `catchUp` for departures that were just stored. Unlike reviews, departures hold no profile lock yet, so this takes the locks
   * first.
   */
  async catchUpWithDeparted(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    await this.settlements.lockShared(tx, await countriesOnRoute(tx, caseRefs));
    await this.catchUp(tx, caseRefs);
  }

  /**
   * Raises alerts for departures or routes that were reported only after the event that affects them. The caller must hold the locks on the
   * route's profiles.
   */
  async catchUp(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const at = this.clock.now();
    const affected = await eventsSinceDeparture(tx, caseRefs, at);
    await this.publishAlerts(
      tx,
      affected.flatMap((each) => buildEventAlerts(each, [each], at).map((alert) => ({ alert, eventId: each.eventId }))),
    );
  }

  private async publishAlerts(tx: Tx, raised: readonly { readonly alert: AttentionRaised; readonly eventId: string }[]): Promise<void> {
    if (raised.length === 0) return;
    await asSystem(tx, () =>
      insertEventAlerts(
        tx,
        raised.map(({ alert: { dedupeKey, caseRef }, eventId }) => ({ dedupeKey, eventId, caseRef })),
      ),
    );
    await this.outbox.add(
      tx,
      raised.map(({ alert }) => alert),
    );
  }

  /** Clears all alerts of events that have ended, whatever the state of their cases. Returns the number of alerts. */
  clearEnded(tx: Tx): Promise<number> {
    return this.clear(tx, () => deleteEndedAlerts(tx, dayOf(this.clock.now())));
  }

  /** Clears the alerts of events whose last day has passed. No user action ends such events. */
  clearExpired(): Promise<number> {
    return this.transactions.run(SYSTEM, (tx) => this.clearEnded(tx));
  }

  /** Clears the alerts of erased cases, so that no record of their destination remains. */
  clearForCases(tx: Tx, caseRefs: readonly string[]): Promise<number> {
    return this.clear(tx, () => deleteCaseAlerts(tx, caseRefs));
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
