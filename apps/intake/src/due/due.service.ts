import { Injectable, Logger } from '@nestjs/common';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, isUnavailable } from '@safeguard/platform';
import { IdentityVault } from '../identity-vault/identity-vault.service.js';
import { CaseStateService } from '../planned-return/case-state.service.js';
import { addDaysTo } from '../time/working-days.js';
import { eraseIdleDrafts, holdForSilence, putOff, takeDueReturns } from './due.queries.js';

const BATCH = 200;
const DRAFT_IDLE_DAYS = 30;
const PUT_OFF_MS = 5 * 60_000;

/** What happens because time passes: reviews and evidence end, signatures lapse, alerts fall due, drafts go. */
@Injectable()
export class DueService {
  private readonly logger = new Logger('Due');

  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Derives again a batch of the returns whose time has come; after a stop this is how the service catches up. Returns how many. */
  deriveDue(): Promise<number> {
    return this.deriveBatch().catch((error: unknown) => this.deriveOneByOne(error));
  }

  private deriveBatch(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const now = this.clock.now();
      const ids = await takeDueReturns(tx, now, BATCH);
      await this.derive(tx, ids, now);
      return ids.length;
    });
  }

  /** One case the database refuses does not hold up the others: it is put off, and somebody is told. */
  private async deriveOneByOne(cause: unknown): Promise<number> {
    if (isUnavailable(cause)) throw cause;
    const now = this.clock.now();
    const ids = await this.transactions.run(SYSTEM, (tx) => takeDueReturns(tx, now, BATCH));
    for (const id of ids) {
      await this.transactions
        .run(SYSTEM, (tx) => this.derive(tx, [id], now))
        .catch(async (error: unknown) => {
          this.logger.error({ err: error, returnId: id }, 'the state of a return could not be derived and is put off');
          await this.transactions.run(SYSTEM, (tx) => putOff(tx, id, new Date(now.getTime() + PUT_OFF_MS)));
        });
    }
    return ids.length;
  }

  private async derive(tx: Tx, returnIds: readonly string[], now: Date): Promise<void> {
    const cases = await this.states.rederive(tx, returnIds, now);
    const onTheWay = cases.filter(({ derived }) => derived.state === 'departed' || derived.state === 'departed-outside');
    if (onTheWay.length > 0)
      await holdForSilence(
        tx,
        onTheWay.map(({ standing }) => standing.returnId),
      );
  }

  async eraseDrafts(): Promise<number> {
    const erased = await this.transactions.run(SYSTEM, (tx) => eraseIdleDrafts(tx, addDaysTo(this.clock.now(), -DRAFT_IDLE_DAYS), BATCH));
    await this.vault.forget(erased.flatMap(({ returnId, keyId }) => [returnId, keyId]));
    return erased.length;
  }
}
