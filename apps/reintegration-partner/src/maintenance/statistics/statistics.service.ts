import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, isSmall, shareOf } from '@safeguard/platform';
import type { Share } from '@safeguard/platform';
import type { DestinationStatisticsList } from './statistics.dto.js';
import { destinationCounts, storeCounts, storedCounts, quartersOf } from './statistics.queries.js';
import type { DestinationCounts } from './statistics.queries.js';

/** The maximum number of visits for one person in a quarter (T-11): after a week, and after one, two and three months. */
const MAX_VISITS_PER_QUARTER = 4;

/**
 * Suppresses small figures by the number of people, not visits, because six follow-ups may concern only two people. If that number is
 * unknown, it uses the lowest possible number.
 */
function shareOfVisits(count: number, total: number, people: readonly (number | undefined)[]): Share {
  const [isAllFew, ...arePartsFew] = [total, count, total - count].map((visits, at) =>
    isSmall(people[at] ?? Math.ceil(visits / MAX_VISITS_PER_QUARTER)),
  );
  if (isAllFew === true) return { total: null, count: null, rate: null };
  return arePartsFew.includes(true) ? { total, count: null, rate: null } : shareOf(count, total);
}

/** Provides destination statistics. All readers get the same figures, so that two readers learn nothing more by comparing them. */
@Injectable()
export class StatisticsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async destinations(quarter: string): Promise<DestinationStatisticsList> {
    const [year, number] = quarter.split('-Q').map(Number) as [number, number];
    const [from, before] = [new Date(Date.UTC(year, number * 3 - 3, 1)), new Date(Date.UTC(year, number * 3, 1))];
    if (before > this.clock.now()) {
      throw new FieldProblems([{ pointer: '?quarter', rule: 'is-over', detail: 'must be a quarter that is over' }]);
    }
    const counts = await this.transactions.run(SYSTEM, (tx) => this.finalCounts(tx, from));
    const items = counts.map(({ people, ...each }) => ({
      country: each.country,
      served: shareOf(each.served, each.requests),
      metInTime: shareOf(each.metInTime, each.arrivals),
      followedInTime: shareOfVisits(each.followedInTime, each.followUps, [people?.all, people?.inTime, people?.late]),
      adverse: shareOfVisits(each.adverse, each.followUps, [people?.all, people?.adverse, people?.notAdverse]),
    }));
    return { quarter, items };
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
    await storeCounts(tx, from, await destinationCounts(tx, from.toISOString(), before.toISOString()), this.clock.now());
    return (await storedCounts(tx, from)) ?? [];
  }
}
