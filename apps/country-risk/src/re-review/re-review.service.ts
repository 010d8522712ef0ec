import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { SettlementRecordService } from '../country/settlement-record.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { outdatedGroups } from './outdated.queries.js';
import { RenewingService } from './renewing.service.js';
import { SettlementService } from './settlement.service.js';

/** Steps at a time: while one is in the database, another thinks. */
const LANES = 2;

interface Work {
  /** What is set aside when it fails. */
  readonly subject: string;
  /** Does a step of what is to be done again. @returns how much it was. */
  readonly step: () => Promise<number>;
}

/**
 * Reviews again what is no longer current: made for another profile or rulebook than is in force, or near its end (T-02). Whoever writes
 * reviews holds the profiles he reads, and a destination is compared after all who held it: no change slips past a review in the making.
 */
@Injectable()
export class ReReviewService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly record: SettlementRecordService,
    private readonly renewing: RenewingService,
    private readonly settlements: SettlementService,
    private readonly clock: Clock,
  ) {}

  /** One step of everything that is outdated, so that a new event does not wait until a large import is through. @returns how much was done. */
  async round(portions: Portions, isStopping: () => boolean): Promise<number> {
    const { except } = portions;
    const due = (await this.due(portions)).filter(({ subject }) => !except.includes(subject));
    const [first] = due;
    const waiting = first !== undefined && due.length < LANES ? Array<Work>(LANES).fill(first) : due;
    const lane = async (): Promise<number> => {
      let done = 0;
      for (let work = waiting.shift(); work !== undefined && (await this.renewing.hasRoom(isStopping)); work = waiting.shift()) {
        try {
          done += await work.step();
        } catch (error) {
          portions.setAside(work.subject, error);
        }
      }
      return done;
    };
    const lanes = Array.from({ length: LANES }, lane);
    await Promise.allSettled(lanes); // none goes on into the next round, or past a stop
    return (await Promise.all(lanes)).reduce((sum, done) => sum + done);
  }

  private async due(portions: Portions): Promise<Work[]> {
    const today = dayOf(this.clock.now());
    const { groups, unsettled } = await this.transactions.run(SYSTEM, async (tx) => ({
      groups: await outdatedGroups(tx, await this.rulebooks.digestInForce(tx), today),
      unsettled: await this.record.unsettled(tx, today),
    }));
    const destinations = await this.settlements.settleThoseWithoutReturns(unsettled);
    return [
      ...groups.map((group) => ({ subject: group.cause, step: async () => (await this.renewing.step(group, portions)).cases })),
      // With its version: a new crisis there does not wait for the end of a rest.
      ...destinations.map((each) => ({
        subject: `${each.country} ${String(each.version)}`,
        step: () => this.settlements.step(each, portions),
      })),
    ];
  }
}
