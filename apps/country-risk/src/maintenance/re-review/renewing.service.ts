import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isUnavailable } from '@safeguard/platform';
import type { Portion, Portions } from '@safeguard/platform';
import { RenewalService } from '../../review/renewal.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import type { OutdatedGroup } from './outdated-group.js';
import { lockOutdated } from './outdated.queries.js';

/** The number of cases per transaction. It is large enough for batched writes, and small enough not to block others. */
export const RENEWAL_BATCH_SIZE = 250;

/** The next step waits while the outbox holds more messages than this, so that urgent messages never wait in a long queue. */
const MAX_PENDING_MESSAGES = 400;
const PAUSE_MS = 5;

export interface RenewalResult {
  readonly cases: number;
  /** Whether some cases could not be reviewed. */
  readonly isIncomplete: boolean;
}

/** Reviews one batch of outdated cases again, in one transaction. */
@Injectable()
export class RenewingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly renewals: RenewalService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Waits until the outbox has drained below the limit.
   * @returns False if the service is stopping.
   */
  async waitForOutbox(isStopping: () => boolean): Promise<boolean> {
    while (!isStopping()) {
      if (this.outbox.hasRoomBelow(MAX_PENDING_MESSAGES)) return true;
      await pause(PAUSE_MS);
    }
    return false;
  }

  async step(group: OutdatedGroup, portions: Portions): Promise<RenewalResult> {
    const taken: string[] = [];
    try {
      return { cases: await this.renew(group, { limit: RENEWAL_BATCH_SIZE, except: portions.except }, null, taken), isIncomplete: false };
    } catch (error) {
      if (isUnavailable(error) || taken.length === 0) throw error;
      return this.oneByOne(group, taken, portions);
    }
  }

  /**
   * Reviews the cases individually, so that a failing case blocks no others. The failing case stays outdated, so that it cannot be approved
   * on its old review.
   */
  private async oneByOne(group: OutdatedGroup, caseRefs: readonly string[], portions: Portions): Promise<RenewalResult> {
    let cases = 0;
    let isIncomplete = false;
    for (const caseRef of caseRefs) {
      try {
        cases += await this.renew(group, { limit: 1, except: [] }, caseRef, []);
      } catch (error) {
        portions.setAside(caseRef, error);
        // Aborts instead of waiting for a timeout on each case, because every other destination waits for this step.
        if (isUnavailable(error)) throw error;
        isIncomplete = true;
      }
    }
    return { cases, isIncomplete };
  }

  private async renew(group: OutdatedGroup, portion: Portion, only: string | null, taken: string[]): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const digest = await this.rulebooks.digestInForce(tx);
      const outdated = await lockOutdated(tx, group, { rulebookDigest: digest, today: dayOf(this.clock.now()), only, ...portion });
      taken.splice(0, taken.length, ...outdated.map(({ caseRef }) => caseRef));
      if (outdated.length > 0) await this.renewals.renew(tx, outdated, group.cause);
      return outdated.length;
    });
  }
}
