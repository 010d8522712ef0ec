import { Injectable } from '@nestjs/common';
import { ErasedCases } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { ReturnEventService } from '../../support/return-event/return-event.service.js';
import type { ReturnEvent } from '../../support/return-event/return-event.service.js';
import { StatisticsService } from '../statistics/statistics.service.js';

/**
 * Deletes the support records of erased persons, unless enough other cases resemble theirs. Their contribution to the statistics is stored
 * first.
 */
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
      else await this.statistics.storeQuartersOf(tx, caseRefs);
      await tx.query('UPDATE offer_note SET on_behalf = NULL WHERE case_ref = ANY ($1)', [caseRefs]);
      await tx.query('SELECT reduce_support($1, $2)', [caseRefs, left]);
    });
  }

  /** Ends any reservations and visits that are still running. Only closed cases are erased, but the closing message may be late or lost. */
  private async endRunning(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const running = await tx.query<ReturnEvent[]>(
      `SELECT case_ref AS "caseRef", authority, revision, event_version + 1 AS version FROM support_case WHERE case_ref = ANY ($1) AND phase <> 'withdrawn'`,
      [caseRefs],
    );
    if (running.length > 0) await this.events.follow(tx, running, 'withdrawn');
  }
}
