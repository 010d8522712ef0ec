import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Clock, FieldProblems } from '@safeguard/platform';
import type { OwnReportQuery, OwnReportView } from './report.dto.js';
import { tablesOf, totalOf } from './report.js';
import { countPeriod } from './report.queries.js';

/** Provides an authority's exact figures. Small numbers are not suppressed, because the caller can open each case. */
@Injectable()
export class OwnReportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** Throws 422 `invalid-fields` if the period ends before it begins. */
  async report(caller: Caller, query: OwnReportQuery): Promise<OwnReportView> {
    const { to = dayOf(this.clock.now()), from = `${to.slice(0, 4)}-01-01` } = query;
    if (from > to) throw new FieldProblems([{ pointer: '?from', rule: 'day-order', detail: `must be on or before the last day, ${to}` }]);
    const { cells, medianDays } = await this.transactions.run(caller, (tx) => countPeriod(tx, { from, to }));
    const tables = tablesOf(cells);
    return { from, to, total: totalOf(tables), medianDays, tables };
  }
}
