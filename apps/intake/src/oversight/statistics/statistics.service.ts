import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isSmall, partsOf, shareOf } from '@safeguard/platform';
import type { Figures, Parts } from './figures.js';
import { quartersOver } from './quarter.js';
import { closedQuarters, countQuarter, figuresOnRecord, insertFigures } from './statistics.queries.js';
import type { QuarterCounts } from './statistics.queries.js';

const OUTCOMES = ['approved', 'departed', 'refused', 'withdrawn', 'departed-outside'];
const DURATIONS = ['week', 'month', 'quarter', 'longer'];
/** A service that was stopped for a year still closes what it missed. */
const LOOKED_BACK = 4;
const SHOWN = 12;

function parts(codes: readonly string[], counted: Readonly<Record<string, number>>): Parts {
  const { total, counts } = partsOf(codes.map((code) => counted[code] ?? 0));
  return { total, parts: codes.map((code, at) => ({ code, count: counts[at] ?? null })) };
}

/** What may be published of the counts (docs/concepts/data-protection.md). */
function figuresOf({ registered, outcomes, reviewed, safeguards, decided, answered }: QuarterCounts): Figures {
  // Of a few, that a safeguard is named at all says what was found about them.
  const standing = Object.entries(isSmall(reviewed) ? {} : safeguards).map(([code, count]) => ({ code, ...shareOf(count, reviewed) }));
  return {
    registered: shareOf(registered, registered).total,
    outcomes: parts(OUTCOMES, outcomes),
    reviewed: shareOf(reviewed, reviewed).total,
    safeguards: standing
      .map(({ code, count, rate }) => ({ code, count, rate }))
      .sort((one, other) => (other.count ?? 0) - (one.count ?? 0) || (one.code < other.code ? -1 : 1)),
    decided: parts(DURATIONS, decided),
    answered: parts(DURATIONS, answered),
  };
}

/**
 * Figures on all returns, by quarter. Counted once when the quarter is over, and kept only as published: they do not move, so two
 * answers at two times tell no more than one.
 */
@Injectable()
export class StatisticsService {
  constructor(
    private readonly transactions: Transactions,
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Counts the quarters that are over and were not counted yet; says how many. */
  closeQuarters(): Promise<number> {
    return this.worker.run(SYSTEM, async (tx) => {
      const now = this.clock.now();
      const over = quartersOver(now, LOOKED_BACK);
      const closed = await closedQuarters(
        tx,
        over.map(({ name }) => name),
      );
      const missing = over.filter(({ name }) => !closed.includes(name));
      for (const quarter of missing) await insertFigures(tx, quarter.name, figuresOf(await countQuarter(tx, quarter)), now);
      return missing.length;
    });
  }

  async list(caller: Caller): Promise<(Figures & { readonly quarter: string })[]> {
    const rows = await this.transactions.run(caller, (tx) => figuresOnRecord(tx, SHOWN));
    return rows.map(({ quarter, figures }) => ({ quarter, ...figures }));
  }
}
