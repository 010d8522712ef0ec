import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { LEASE_MS } from './back-off.js';
import { renewLeases } from './delivery.queries.js';
import type { LeasedDelivery } from './delivery.queries.js';

const RENEW_AFTER_MS = LEASE_MS / 4;

/** Renews this process's leases however slow the receiver is, so that another replica does not send the same deliveries. */
@Injectable()
export class Leases {
  /** The time at which each delivery was leased or last renewed, by delivery id. */
  private readonly held = new Map<string, number>();

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  hold(deliveries: readonly LeasedDelivery[]): void {
    for (const { deliveryId } of deliveries) if (!this.held.has(deliveryId)) this.held.set(deliveryId, this.clock.now().getTime());
  }

  release(deliveries: readonly LeasedDelivery[]): void {
    for (const { deliveryId } of deliveries) this.held.delete(deliveryId);
  }

  async renew(): Promise<void> {
    const now = this.clock.now().getTime();
    const ids = [...this.held].filter(([, since]) => now - since >= RENEW_AFTER_MS).map(([id]) => id);
    if (ids.length === 0) return;
    await this.transactions.run(SYSTEM, (tx) => renewLeases(tx, ids, new Date(now + LEASE_MS)));
    for (const id of ids) if (this.held.has(id)) this.held.set(id, now);
  }
}
