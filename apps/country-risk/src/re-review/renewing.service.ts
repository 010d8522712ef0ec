import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isUnavailable } from '@safeguard/platform';
import type { Portion, Portions } from '@safeguard/platform';
import { RenewalService } from '../review/renewal.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import type { OutdatedGroup } from './outdated-group.js';
import { takeOutdated } from './outdated.queries.js';

/** Cases of one transaction: large enough to write set-wise, small enough that nobody waits for it. */
export const STEP = 250;

/** More messages than these have to leave before the next step: what is urgent never stands behind many. */
const MOST_WAITING = 400;
const PAUSE_MS = 5;

export interface Renewed {
  readonly cases: number;
  /** Whether some could not be reviewed. */
  readonly isIncomplete: boolean;
}

/** Reviews a step of outdated cases again, in one transaction. */
@Injectable()
export class RenewingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly renewals: RenewalService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Waits until what was said has left. @returns false when there is no more time to wait. */
  async hasRoom(isStopping: () => boolean): Promise<boolean> {
    while (!isStopping()) {
      if (this.outbox.hasRoomBelow(MOST_WAITING)) return true;
      await pause(PAUSE_MS);
    }
    return false;
  }

  async step(group: OutdatedGroup, portions: Portions): Promise<Renewed> {
    const taken: string[] = [];
    try {
      return { cases: await this.renew(group, { limit: STEP, except: portions.except }, null, taken), isIncomplete: false };
    } catch (error) {
      if (isUnavailable(error) || taken.length === 0) throw error;
      return this.oneByOne(group, taken, portions);
    }
  }

  /** One case that cannot be reviewed holds up no other: it stays outdated, so that nobody is approved by its old review. */
  private async oneByOne(group: OutdatedGroup, caseRefs: readonly string[], portions: Portions): Promise<Renewed> {
    let cases = 0;
    let isIncomplete = false;
    for (const caseRef of caseRefs) {
      try {
        cases += await this.renew(group, { limit: 1, except: [] }, caseRef, []);
      } catch (error) {
        portions.setAside(caseRef, error);
        // Every other destination waits for this step: not for a timeout of each of its cases.
        if (isUnavailable(error)) throw error;
        isIncomplete = true;
      }
    }
    return { cases, isIncomplete };
  }

  private async renew(group: OutdatedGroup, portion: Portion, only: string | null, taken: string[]): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const digest = await this.rulebooks.digestInForce(tx);
      const outdated = await takeOutdated(tx, group, { rulebookDigest: digest, today: dayOf(this.clock.now()), only, ...portion });
      taken.splice(0, taken.length, ...outdated.map(({ caseRef }) => caseRef));
      if (outdated.length > 0) await this.renewals.renew(tx, outdated, group.cause);
      return outdated.length;
    });
  }
}
