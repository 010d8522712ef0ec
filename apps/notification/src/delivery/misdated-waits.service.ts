import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { BEYOND_ANY_WAIT_MS } from './back-off.js';
import { bringForward } from './delivery.queries.js';
import { unblockReceivers } from './receiver.queries.js';

const BATCH = 1_000;

/** To a clock that is a year ahead every certificate has expired, and one mail that fails then would keep all others back for that year. */
@Injectable()
export class MisdatedWaits {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Ends a portion of the waits that such a clock has left. Returns how many deliveries are due again. */
  end(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      await unblockReceivers(tx, new Date(at.getTime() + BEYOND_ANY_WAIT_MS.receiver), at);
      return bringForward(tx, new Date(at.getTime() + BEYOND_ANY_WAIT_MS.delivery), at, BATCH);
    });
  }
}
