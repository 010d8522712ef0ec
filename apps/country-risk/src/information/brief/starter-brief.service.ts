import { Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { storeStarters } from './brief.queries.js';
import { shippedBriefs } from './starter-briefs.loader.js';
import { starterEntries } from './starter-entries.js';
import type { StarterBrief } from './starter-entries.js';

/** Loads the briefs that ship with the product, at every start. */
@Injectable()
export class StarterBriefService implements OnApplicationBootstrap {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  onApplicationBootstrap(): Promise<void> {
    return this.load(shippedBriefs());
  }

  load(briefs: readonly StarterBrief[]): Promise<void> {
    const starters = briefs.flatMap(starterEntries).map((starter) => ({ ...starter, entryId: newId() }));
    return this.transactions.run(SYSTEM, (tx) => storeStarters(tx, starters, this.clock.now()));
  }
}
