import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { casesWithUnpublishedFunding, markFundingPublished, offersWithTerms } from './earlier-funding.queries.js';
import { SupportCaseService } from '../support/support-request/support-case.service.js';
import { supportConfirmed } from '../support/support-request/support-messages.js';
import { SupportOutbox } from '../support/support-request/support-outbox.service.js';

const BATCH_SIZE = 100;

/** Tells intake the funding terms of confirmations that an earlier version announced without them. */
@Injectable()
export class EarlierFundingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: SupportOutbox,
  ) {}

  /** Republishes each confirmation with its last version number, so that nothing else changes. Returns how many cases were due. */
  publishMissing(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const caseRefs = await casesWithUnpublishedFunding(tx, BATCH_SIZE);
      if (caseRefs.length === 0) return 0;
      const cases = await this.cases.lock(tx, caseRefs);
      const unpublished = await markFundingPublished(tx, caseRefs);
      const messages = (await offersWithTerms(tx, caseRefs)).flatMap(({ caseRef, partnerId }) =>
        (cases.get(caseRef)?.confirmations ?? [])
          .filter((each) => each.partnerId === partnerId && each.lead && unpublished.includes(each.confirmationId))
          .map((each) => supportConfirmed({ ...each, caseRef, validUntil: new Date(each.validUntil) })),
      );
      await this.outbox.add(tx, messages);
      return caseRefs.length;
    });
  }
}
