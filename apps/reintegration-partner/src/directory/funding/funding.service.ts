import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { changesBetween, recordAudit, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { FundingTermsDto, FundingTermsList } from './funding.dto.js';
import { FundingTerms } from './funding-terms.entity.js';

/** Manages the funding terms of the caller's authority. Every offer carries the terms that applied when it was made. */
@Injectable()
export class FundingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  list(caller: Caller): Promise<FundingTermsList> {
    return this.transactions.run(caller, async (tx) => {
      const stored = await tx.getRepository(FundingTerms).find({ where: { authority: caller.organisation }, order: { country: 'ASC' } });
      return { items: stored.map(viewOf) };
    });
  }

  set(caller: Caller, terms: FundingTermsDto): Promise<FundingTermsDto> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const key = { authority: caller.organisation, country: terms.country ?? '' };
      const funding = tx.getRepository(FundingTerms);
      const before = await funding.findOneBy(key);
      const { payer, currency, most, months, paidWithinDays } = terms;
      await funding.upsert({ ...key, payer, currency, most, months, paidWithinDays, updatedAt: at }, ['authority', 'country']);
      const detail = { country: terms.country ?? null, changes: changesBetween(before === null ? {} : viewOf(before), terms) };
      await recordAudit(tx, { action: 'funding.write', caller, subject: caller.organisation, detail }, at);
      return terms;
    });
  }
}

function viewOf({ country, payer, currency, most, months, paidWithinDays }: FundingTerms): FundingTermsDto {
  return { ...(country === '' ? {} : { country }), payer, currency, most, months, paidWithinDays };
}
