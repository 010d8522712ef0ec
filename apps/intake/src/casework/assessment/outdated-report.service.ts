import { Injectable } from '@nestjs/common';
import { BEFORE_DEPARTURE } from '@safeguard/contracts';
import type { CountryReportOutdated } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { AssessmentStore } from './assessment-store.service.js';
import { recordOutdatedReport } from './assessment.queries.js';

/** Notes that reports were replaced or withdrawn. No assessment changes, but each open case that cites one raises AL-118. */
@Injectable()
export class OutdatedReportService {
  constructor(
    private readonly store: AssessmentStore,
    private readonly states: CaseStateService,
    private readonly clock: Clock,
  ) {}

  async record(tx: Tx, reports: readonly CountryReportOutdated[]): Promise<void> {
    const citing: string[] = [];
    for (const { reportId, status } of reports)
      citing.push(...(await recordOutdatedReport(tx, this.store.markOf(reportId), status, BEFORE_DEPARTURE)));
    if (citing.length > 0) await this.states.rederive(tx, [...new Set(citing)], this.clock.now());
  }
}
