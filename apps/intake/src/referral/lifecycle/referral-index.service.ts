import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { InjectTransactions, lockName, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { isUnreadable } from '../../vault/key-store/key-store.service.js';
import type { ReferralFile } from '../file/referral-file.js';
import { ReferralStore } from '../file/referral-store.service.js';
import { ReferralToken } from '../referral-token.entity.js';
import { Referral } from '../referral.entity.js';

const BATCH = 200;

/** Rebuilds the blind index before the service accepts requests, so that no return misses a referral. Backups omit the index (ADR 0025). */
@Injectable()
export class ReferralIndex implements OnModuleInit {
  private readonly logger = new Logger('ReferralIndex');

  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly store: ReferralStore,
  ) {}

  async onModuleInit(): Promise<void> {
    await this.transactions.run(SYSTEM, async (tx) => {
      await lockName(tx, 'referral-index');
      if (await tx.getRepository(ReferralToken).exists()) return;
      const referralIds = (await tx.getRepository(Referral).find({ select: { referralId: true } })).map(({ referralId }) => referralId);
      for (let from = 0; from < referralIds.length; from += BATCH)
        for (const { file } of await this.store.load(tx, referralIds.slice(from, from + BATCH))) await this.index(tx, file);
    });
  }

  private async index(tx: Tx, file: ReferralFile): Promise<void> {
    try {
      await this.store.index(tx, file);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      this.logger.error({ referralId: file.referralId }, 'a referral without a key matches no return: erased, or the key store is too old');
    }
  }
}
