import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { SettlementRecordService } from '../../country/settlement-record.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { outdatedGroups } from './outdated.queries.js';
import { RenewingService } from './renewing.service.js';
import { SettlementService } from './settlement.service.js';

/** The number of concurrent steps, so that one computes while another waits for the database. */
const LANES = 2;

interface Work {
  /** The key under which this work is set aside if it fails. */
  readonly subject: string;
  /**
   * Runs one step of the work.
   * @returns The amount of work done.
   */
  readonly step: () => Promise<number>;
}

/**
 * Repeats reviews that used an older profile or rulebook, or that are about to expire (T-02). Transactions that write reviews lock the
 * profiles that they read, and a destination is compared only after they finish. A review in progress therefore misses no change.
 */
@Injectable()
export class ReReviewService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly settlementRecords: SettlementRecordService,
    private readonly renewing: RenewingService,
    private readonly settlements: SettlementService,
    private readonly clock: Clock,
  ) {}

  /**
   * Runs one step of every outdated group, so that a new event does not wait for a large import to finish.
   * @returns The amount of work done.
   */
  async round(portions: Portions, isStopping: () => boolean): Promise<number> {
    const { except } = portions;
    const due = (await this.due(portions)).filter(({ subject }) => !except.includes(subject));
    const [first] = due;
    const waiting = first !== undefined && due.length < LANES ? Array<Work>(LANES).fill(first) : due;
    const lane = async (): Promise<number> => {
      let done = 0;
      for (let work = waiting.shift(); work !== undefined && (await this.renewing.waitForOutbox(isStopping)); work = waiting.shift()) {
        try {
          done += await work.step();
        } catch (error) {
          portions.setAside(work.subject, error);
        }
      }
      return done;
    };
    const lanes = Array.from({ length: LANES }, lane);
    await Promise.allSettled(lanes); // No lane may continue into the next round or past a shutdown.
    return (await Promise.all(lanes)).reduce((sum, done) => sum + done);
  }

  private async due(portions: Portions): Promise<Work[]> {
    const today = dayOf(this.clock.now());
    const { groups, unsettled } = await this.transactions.run(SYSTEM, async (tx) => ({
      groups: await outdatedGroups(tx, await this.rulebooks.digestInForce(tx), today),
      unsettled: await this.settlementRecords.unsettled(tx, today),
    }));
    const destinations = await this.settlements.settleThoseWithoutReturns(unsettled);
    return [
      ...groups.map((group) => ({ subject: group.cause, step: async () => (await this.renewing.step(group, portions)).cases })),
      // The subject includes the version, so that a new crisis does not wait out an earlier failure's retry delay.
      ...destinations.map((each) => ({
        subject: `${each.country} ${String(each.version)}`,
        step: () => this.settlements.step(each, portions),
      })),
    ];
  }
}
