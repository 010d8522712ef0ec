import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { atWorkSince } from '../assignment/at-work.js';
import { IdentityVault, unlessLost } from '../identity-vault/identity-vault.service.js';
import { narrowingOf } from '../planned-return/narrowing.js';
import type {
  AssigneesView,
  CountsQuery,
  CountsView,
  ReturnFilterDto,
  SavedFilterDto,
  SavedFiltersView,
  SavedFilterView,
} from './worklist.dto.js';
import { assignees, countAwaitingSecond, countStates, dropFilter, keepFilter, savedFilters } from './worklist.queries.js';

/** What people keep of their way through the list of returns, and to whom they can give a case. */
@Injectable()
export class WorklistService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly vault: IdentityVault,
  ) {}

  async filters(caller: Caller): Promise<SavedFiltersView> {
    return { items: await this.transactions.run(caller, (tx) => savedFilters<ReturnFilterDto>(tx)) };
  }

  keep(caller: Caller, { name, filter }: SavedFilterDto): Promise<SavedFilterView> {
    return this.transactions.answer(caller, async (tx) => {
      const savedFilterId = newId();
      const kept = await keepFilter(tx, { savedFilterId, name, filter }, caller.userId, this.clock.now());
      return { savedFilterId: kept ?? savedFilterId, name, filter };
    });
  }

  /** Somebody else's is not there; one that is gone is gone. */
  async drop(caller: Caller, savedFilterId: string): Promise<void> {
    await this.transactions.answer(caller, async (tx) => {
      await dropFilter(tx, savedFilterId);
      return {};
    });
  }

  counts(caller: Caller, query: CountsQuery): Promise<CountsView> {
    const narrowing = narrowingOf(caller.userId, query);
    return this.transactions.run(caller, async (tx) => ({
      states: await countStates(tx, caller.organisation, narrowing),
      awaitsSecondSignature: await countAwaitingSecond(tx, caller.organisation, caller.userId, narrowing),
    }));
  }

  async assignees(caller: Caller): Promise<AssigneesView> {
    const found = await this.transactions.run(caller, (tx) => assignees(tx, caller.organisation));
    return {
      items: found.map(({ user, grade, sealedName, seenAt }) => ({
        user,
        grade,
        isAway: seenAt < atWorkSince(this.clock.now()),
        name: sealedName === null ? null : (unlessLost(() => this.vault.openAccountName(user, sealedName)) ?? null),
      })),
    };
  }
}
