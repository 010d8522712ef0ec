import { Injectable } from '@nestjs/common';
import { ErasedCases } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { ReturnEventService } from '../../support/return-event/return-event.service.js';
import type { ReturnEvent } from '../../support/return-event/return-event.service.js';
import { StatisticsService } from '../statistics/statistics.service.js';

/** Support of erased persons goes, unless enough others are like them; what it counts for in the figures is kept first. */
@Injectable()
export class ErasureService {
  constructor(
    private readonly erased: ErasedCases,
    private readonly statistics: StatisticsService,
    private readonly events: ReturnEventService,
  ) {}

  reduceDue(portions: Portions): Promise<number> {
    return this.erased.reduceDue(portions, async (tx, caseRefs, left) => {
      if (left === 'facts') await this.endRunning(tx, caseRefs);
      else await this.statistics.keep(tx, caseRefs);
      await tx.query('UPDATE offer_note SET on_behalf = NULL WHERE case_ref = ANY ($1)', [caseRefs]);
      await tx.query('SELECT reduce_support($1, $2)', [caseRefs, left]);
    });
  }

  /** Only what is closed is erased, but word of the closing may have been overtaken or lost: no bed is held and no visit due for nobody. */
  private async endRunning(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const running = await tx.query<ReturnEvent[]>(
      `SELECT case_ref AS "caseRef", authority, revision, event_version + 1 AS version FROM support_case WHERE case_ref = ANY ($1) AND phase <> 'withdrawn'`,
      [caseRefs],
    );
    if (running.length > 0) await this.events.follow(tx, running, 'withdrawn');
  }
}
