import { Injectable } from '@nestjs/common';
import type { LeasedDelivery } from './delivery.queries.js';

export interface WakeListener {
  /** Returns how many more deliveries for this receiver can be sent right after their commit. */
  freeCapacity(lane: string): number;
  /** Called after a commit. `lent` holds the deliveries to send now, and `lanes` the other lanes with due deliveries in the database. */
  onCommitted(lent: readonly LeasedDelivery[], lanes: readonly string[]): void;
}

const NO_LISTENER: WakeListener = { freeCapacity: () => 0, onCommitted: () => undefined };

/**
 * Hands newly committed deliveries to the sender in the same process, which saves reading them back from the database. A sender that is not
 * woken polls every second.
 */
@Injectable()
export class Wake {
  private listener = NO_LISTENER;

  listen(listener: WakeListener): void {
    this.listener = listener;
  }

  freeCapacity(lane: string): number {
    return this.listener.freeCapacity(lane);
  }

  wakeSender(lent: readonly LeasedDelivery[], lanes: readonly string[]): void {
    this.listener.onCommitted(lent, lanes);
  }
}
