import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { AuthorityStates } from '../../review/authority-states.service.js';
import { applyState } from './state-change.queries.js';

const BATCH_SIZE = 2_000;

/**
 * Has returns reviewed again when their authority's State is set or corrected. Removing a State changes no stored return, so that a missing
 * setting never lifts a national safeguard.
 */
@Injectable()
export class StateChangeService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: AuthorityStates,
  ) {}

  /** Returns the number of returns whose State has changed. */
  async apply(): Promise<number> {
    let total = 0;
    for (const { authority, state } of this.states.all()) {
      for (let changed = BATCH_SIZE; changed === BATCH_SIZE; total += changed)
        changed = await this.transactions.run(SYSTEM, (tx) => applyState(tx, authority, state, BATCH_SIZE));
    }
    return total;
  }
}
