import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isSmall, partsOf, roundedUp } from '@safeguard/platform';
import type { YearFigures } from './figures.js';
import { hasFixedRows, tablesOf, totalOf } from './report.js';
import type { Table } from './report.js';
import { countPeriod, insertYear, isYearCounted, yearsOnRecord } from './report.queries.js';

/** A service that was stopped for a year still counts the year that it missed. */
const YEARS_CHECKED = 2;

const rounded = (count: number | null): number | null => (count === null ? null : roundedUp(count));

/**
 * Suppresses small cells, and rounds the others: a year minus its published quarters would otherwise reveal a suppressed quarter. A
 * suppressed destination, gender or ground is not even named.
 */
function publishable(tables: readonly Table[]): YearFigures {
  const total = totalOf(tables);
  if (isSmall(total)) return { total: null, tables: [] };
  return {
    total: roundedUp(total),
    tables: tables.map(({ name, rows }) => {
      const exact = rows.map(({ count }) => count);
      // Grounds overlap, so no total can reveal a suppressed one.
      const counts = name === 'ground' ? exact.map((count) => (isSmall(count) ? null : count)) : partsOf(exact).counts;
      const published = rows.map(({ code }, at) => ({ code, count: rounded(counts[at] ?? null) }));
      if (hasFixedRows(name)) return { name, rows: published };
      // Sorts again, because the order of equal rounded counts would reveal which exact count is larger.
      const named = published.filter(({ count }) => count !== null);
      return { name, rows: named.sort((one, other) => (other.count ?? 0) - (one.count ?? 0) || (one.code < other.code ? -1 : 1)) };
    }),
  };
}

/** Provides the authorities' report by year, for all authorities together. Each year is counted once (docs/decisions/0030). */
@Injectable()
export class YearlyReportService {
  constructor(
    private readonly transactions: Transactions,
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Counts the completed years that were not counted yet, and returns how many there were. */
  countYears(): Promise<number> {
    const now = this.clock.now();
    return this.worker.run(SYSTEM, async (tx) => {
      let counted = 0;
      for (let year = now.getUTCFullYear() - YEARS_CHECKED; year < now.getUTCFullYear(); year += 1) {
        if (await isYearCounted(tx, year)) continue;
        const { cells } = await countPeriod(tx, { from: `${String(year)}-01-01`, to: `${String(year)}-12-31` });
        await insertYear(tx, year, publishable(tablesOf(cells)), now);
        counted += 1;
      }
      return counted;
    });
  }

  async list(caller: Caller): Promise<(YearFigures & { readonly year: number })[]> {
    return (await this.transactions.run(caller, yearsOnRecord)).map(({ year, figures }) => ({ year, ...figures }));
  }
}
