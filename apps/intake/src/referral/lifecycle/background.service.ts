import { Injectable } from '@nestjs/common';
import { messageOf, ReturnErased } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { LessThanOrEqual } from 'typeorm';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { RetentionClock } from '../../vault/key-store/retention-clock.service.js';
import { joinedIds } from '../file/joined-files.js';
import { ReferralStore } from '../file/referral-store.service.js';
import type { StoredFile } from '../file/referral-store.service.js';
import { Referral } from '../referral.entity.js';
import { takeDueReferrals } from './background.queries.js';

const BATCH = 50;

/** Applies time-based changes to referrals. Each method returns how many referrals it handled. */
@Injectable()
export class ReferralBackground {
  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly store: ReferralStore,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly retentionClock: RetentionClock,
  ) {}

  deriveDue(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const now = this.clock.now();
      const due = await this.take(tx, portions, 'next_change_at', now);
      for (const stored of due) await this.store.append(tx, stored, [], SYSTEM, now);
      return due.length;
    });
  }

  /**
   * Deletes the referrals that are due for erasure, and the referrals joined to them. It then destroys their keys, which makes the copies
   * in backups unreadable too.
   */
  async eraseDue(portions: Portions): Promise<number> {
    const isDue = { eraseAt: LessThanOrEqual(this.clock.now()) };
    if (!(await this.transactions.run(SYSTEM, (tx) => tx.getRepository(Referral).existsBy(isDue)))) return 0;
    const now = await this.retentionClock.now();
    const erased = await this.transactions.run(SYSTEM, async (tx) => {
      const files = (await this.take(tx, portions, 'erase_at', now)).map(({ file }) => file);
      for (const file of files) for (const listener of this.store.listeners) await listener.erasing?.(tx, file);
      const referralIds = files.flatMap((file) => [file.referralId, ...joinedIds(file)]);
      for (const referralId of referralIds) {
        await tx.getRepository(Referral).delete({ referralId });
        await recordAudit(tx, { action: 'referral.erase', caller: SYSTEM, subject: referralId, detail: {} }, now);
        // Other services identify the referral by the `caseRef` in its alerts, which is the referral's id.
        await this.outbox.add(tx, [messageOf(ReturnErased, { caseRef: referralId, left: 'nothing', at: now.toISOString() })]);
      }
      return referralIds;
    });
    await this.vault.destroyKeys(erased);
    return erased.length;
  }

  private async take(tx: Tx, portions: Portions, column: 'next_change_at' | 'erase_at', now: Date): Promise<StoredFile[]> {
    const due = await portions.take(BATCH, (portion) => takeDueReferrals(tx, column, now, portion));
    return due.length === 0 ? [] : this.store.load(tx, due.map(({ caseRef }) => caseRef)); // prettier-ignore
  }
}
