import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { derive } from '../file/referral-rules.js';
import { ReferralJoins } from '../join/join.service.js';
import type { ReferralRetractionDto } from './lifecycle.dto.js';
import { refuseUnlessKeeper, retractIn } from './record-checks.service.js';

/** Retracts records and closes referrals. */
@Injectable()
export class ReferralLifecycle {
  constructor(
    private readonly transactions: Transactions,
    private readonly files: ReferralFiles,
    private readonly joins: ReferralJoins,
  ) {}

  retract(caller: Caller, referralId: string, dto: ReferralRetractionDto): Promise<ReferralAnswer> {
    const { recordId, reasons } = dto;
    return this.transactions.answer(caller, async (tx) => {
      const join = await this.joins.findJoin(tx, referralId, recordId);
      if (join === undefined)
        return this.files.actIn(tx, caller, referralId, 'referral.retract', (act) => retractIn(act, caller, recordId, reasons));
      const { kept, separated } = await this.joins.separate(tx, caller, join, dto);
      return join.record.recordId === recordId ? kept : separated;
    });
  }

  close(caller: Caller, referralId: string, reasons: string): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.close', ({ file, now, add }) => {
      refuseUnlessKeeper(file, caller);
      const { closingBlocks, closedAt } = derive(file, now);
      if (closedAt === null && closingBlocks.length > 0)
        throw new Problem('referral-not-closable', 409, `This referral cannot be closed yet: ${closingBlocks.join(', ')}.`, {
          closingBlocks,
        });
      add('closing', {}, { reasons });
    });
  }
}
