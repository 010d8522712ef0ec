import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IMPOSSIBLE_WAIT_MS } from './back-off.js';
import { bringForward } from './delivery.queries.js';
import { unblockReceivers } from './receiver.queries.js';

const BATCH = 1_000;

/**
 * Repairs waits that were set by a wrong clock. If the clock is a year ahead, every certificate looks expired, and one failed mail would
 * block all others for that year.
 */
@Injectable()
export class MisdatedWaits {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Ends one batch of the waits that were set by a wrong clock. Returns the number of deliveries that are due again. */
  end(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      await unblockReceivers(tx, new Date(at.getTime() + IMPOSSIBLE_WAIT_MS.receiver), at);
      return bringForward(tx, new Date(at.getTime() + IMPOSSIBLE_WAIT_MS.delivery), at, BATCH);
    });
  }
}
