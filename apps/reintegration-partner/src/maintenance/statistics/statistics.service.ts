import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { blurred, Clock, invalidField } from '@safeguard/platform';
import { publishedDestinations } from './published-destinations.service.js';
import type { DestinationStatisticsList } from './statistics.dto.js';
import { destinationCounts, storeCounts, storedCounts, quartersOf } from './statistics.queries.js';
import type { DestinationCounts } from './statistics.queries.js';

/** Provides destination statistics. All readers get the same figures, so that two readers learn nothing more by comparing them. */
@Injectable()
export class StatisticsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async destinations(quarter: string): Promise<DestinationStatisticsList> {
    const [year, number] = quarter.split('-Q').map(Number) as [number, number];
    const from = new Date(Date.UTC(year, number * 3 - 3, 1));
    const before = new Date(Date.UTC(year, number * 3, 1));
    if (before > this.clock.now()) {
      throw invalidField('?quarter', 'is-over', 'must be a quarter that is over');
    }
    const counts = await this.transactions.run(SYSTEM, (tx) => this.finalCounts(tx, from));
    return { quarter, items: publishedDestinations(counts) };
  }

  /** Stores the final counts of the completed quarters before these cases are deleted. */
  async storeQuartersOf(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    for (const from of await quartersOf(tx, caseRefs, this.clock.now())) await this.finalCounts(tx, from);
  }

  /**
   * Computes a quarter's counts once and then reuses them. If a late report changed a figure by one, comparing two responses would identify
   * a person.
   */
  private async finalCounts(tx: Tx, from: Date): Promise<DestinationCounts[]> {
    const stored = await storedCounts(tx, from);
    if (stored !== undefined) return stored;
    const before = new Date(Date.UTC(from.getUTCFullYear(), from.getUTCMonth() + 3, 1));
    await storeCounts(tx, from, blurred(await destinationCounts(tx, from.toISOString(), before.toISOString())), this.clock.now());
    return (await storedCounts(tx, from)) ?? [];
  }
}
