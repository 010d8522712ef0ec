import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, isSmall, shareOf } from '@safeguard/platform';
import type { Share } from '@safeguard/platform';
import type { DestinationStatisticsList } from './statistics.dto.js';
import { destinationCounts, keepCounts, keptCounts, quartersOf } from './statistics.queries.js';
import type { DestinationCounts } from './statistics.queries.js';

/** Of one person in a quarter (T-11): after a week, and after one, two and three months. */
const MOST_PLANNED = 4;

/** Six follow-ups may be those of two people: what is small is told by the people, or by the fewest that it could have been. */
function shareOfVisits(count: number, total: number, people: readonly (number | undefined)[]): Share {
  const [isAllFew, ...arePartsFew] = [total, count, total - count].map((visits, at) =>
    isSmall(people[at] ?? Math.ceil(visits / MOST_PLANNED)),
  );
  if (isAllFew === true) return { total: null, count: null, rate: null };
  return arePartsFew.includes(true) ? { total, count: null, rate: null } : shareOf(count, total);
}

/** Figures on destinations, the same for everybody who may read them: two readers together know no more than one. */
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
    const counts = await this.transactions.run(SYSTEM, (tx) => this.counted(tx, from));
    const items = counts.map(({ people, ...each }) => ({
      country: each.country,
      served: shareOf(each.served, each.requests),
      metInTime: shareOf(each.metInTime, each.arrivals),
      followedInTime: shareOfVisits(each.followedInTime, each.followUps, [people?.all, people?.inTime, people?.late]),
      adverse: shareOfVisits(each.adverse, each.followUps, [people?.all, people?.adverse, people?.notAdverse]),
    }));
    return { quarter, items };
  }

  /** Counts the quarters that are over for good, before these cases go. */
  async keep(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    for (const from of await quartersOf(tx, caseRefs, this.clock.now())) await this.counted(tx, from);
  }

  /** Once: were a late report to move a figure by one, two answers together would tell of one person. */
  private async counted(tx: Tx, from: Date): Promise<DestinationCounts[]> {
    const kept = await keptCounts(tx, from);
    if (kept !== undefined) return kept;
    const before = new Date(Date.UTC(from.getUTCFullYear(), from.getUTCMonth() + 3, 1));
    await keepCounts(tx, from, await destinationCounts(tx, from.toISOString(), before.toISOString()), this.clock.now());
    return (await keptCounts(tx, from)) ?? [];
  }
}
