import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, dayOf } from '@safeguard/platform';
import { SettlementRecordService } from '../country/settlement-record.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { outdatedGroups } from './outdated.queries.js';
import { RenewingService } from './renewing.service.js';
import { SettlementService } from './settlement.service.js';

/** Steps at a time: while one is in the database, another thinks. */
const LANES = 2;
/** Does a step of what is to be done again. @returns how much it was. */
type Work = () => Promise<number>;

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

  /** Until nothing is outdated, or all that is is in other hands. @returns how much was done. */
  async drain(isStopping: () => boolean = () => false): Promise<number> {
    let total = 0;
    while (!isStopping()) {
      const done = await this.round(await this.due(), isStopping);
      total += done;
      if (done === 0) break;
    }
    return total;
  }

  private async due(): Promise<Work[]> {
    const today = dayOf(this.clock.now());
    const { groups, unsettled } = await this.transactions.run(SYSTEM, async (tx) => ({
      groups: await outdatedGroups(tx, await this.rulebooks.digestInForce(tx), today),
      unsettled: await this.record.unsettled(tx, today),
    }));
    const destinations = await this.settlements.settleThoseWithoutReturns(unsettled);
    return [
      ...groups.map((group) => async () => (await this.renewing.step(group)).cases),
      ...destinations.map((destination) => () => this.settlements.step(destination)),
    ];
  }

  /** One step of each, so that a new event does not wait until a large import is through. */
  private async round(due: readonly Work[], isStopping: () => boolean): Promise<number> {
    const [first] = due;
    const waiting = first !== undefined && due.length < LANES ? Array<Work>(LANES).fill(first) : [...due];
    let total = 0;
    const lane = async (): Promise<void> => {
      for (let work = waiting.shift(); work !== undefined; work = waiting.shift()) {
        if (!(await this.renewing.hasRoom(isStopping))) return;
        total += await work();
      }
    };
    await Promise.all(Array.from({ length: LANES }, lane));
    return total;
  }
}
