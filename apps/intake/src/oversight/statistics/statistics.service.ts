import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isSmall, partsOf, shareOf } from '@safeguard/platform';
import { DURATIONS } from '../../casework/returns/reported-cases-sql.js';
import { featuresInUse } from './features.queries.js';
import type { Feature, Figures, Parts } from './figures.js';
import { completedQuarters } from './quarter.js';
import { closedQuarters, countQuarter, figuresOnRecord, insertFigures } from './statistics.queries.js';
import type { QuarterCounts } from './statistics.queries.js';

const OUTCOMES = ['approved', 'departed', 'refused', 'withdrawn', 'departed-outside'];
/** Four quarters are checked, so that a service that was stopped for a year still closes those it missed. */
const QUARTERS_CHECKED = 4;
const SHOWN = 12;

function parts(codes: readonly string[], counted: Readonly<Record<string, number>>): Parts {
  const { total, counts } = partsOf(codes.map((code) => counted[code] ?? 0));
  return { total, parts: codes.map((code, at) => ({ code, count: counts[at] ?? null })) };
}

/** Reduces the raw counts to what may be published (docs/concepts/data-protection.md). */
function figuresOf({ registered, outcomes, reviewed, safeguards, decided, answered }: QuarterCounts): Figures {
  // If few returns were reviewed, merely naming a safeguard would reveal what was found about them.
  const openSafeguards = Object.entries(isSmall(reviewed) ? {} : safeguards).map(([code, count]) => ({
    code,
    ...shareOf(count, reviewed),
  }));
  return {
    registered: shareOf(registered, registered).total,
    outcomes: parts(OUTCOMES, outcomes),
    reviewed: shareOf(reviewed, reviewed).total,
    safeguards: openSafeguards
      .map(({ code, count, rate }) => ({ code, count, rate }))
      .sort((one, other) => (other.count ?? 0) - (one.count ?? 0) || (one.code < other.code ? -1 : 1)),
    decided: parts(DURATIONS, decided),
    answered: parts(DURATIONS, answered),
  };
}

/**
 * Provides quarterly figures on all returns. Each quarter is counted once after it ends, and only the published figures are stored. They
 * never change, so comparing responses over time reveals nothing.
 */
@Injectable()
export class StatisticsService {
  constructor(
    private readonly transactions: Transactions,
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Counts the completed quarters that were not counted yet, and returns how many there were. */
  closeQuarters(): Promise<number> {
    return this.worker.run(SYSTEM, async (tx) => {
      const now = this.clock.now();
      const completed = completedQuarters(now, QUARTERS_CHECKED);
      const closed = await closedQuarters(
        tx,
        completed.map(({ name }) => name),
      );
      const missing = completed.filter(({ name }) => !closed.includes(name));
      for (const quarter of missing) await insertFigures(tx, quarter.name, figuresOf(await countQuarter(tx, quarter)), now);
      return missing.length;
    });
  }

  features(caller: Caller): Promise<Feature[]> {
    return this.transactions.run(caller, featuresInUse);
  }

  async list(caller: Caller): Promise<(Figures & { readonly quarter: string })[]> {
    const rows = await this.transactions.run(caller, (tx) => figuresOnRecord(tx, SHOWN));
    return rows.map(({ quarter, figures }) => ({ quarter, ...figures }));
  }
}
