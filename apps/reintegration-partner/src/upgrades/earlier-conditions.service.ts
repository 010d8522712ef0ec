import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { AuthorityConditionsService } from '../support/confirmation/authority-conditions.service.js';
import { SupportCaseService } from '../support/support-request/support-case.service.js';
import { casesWithUnpublishedConditions, markConditionsPublished } from './earlier-conditions.queries.js';

const BATCH_SIZE = 100;

/** Publishes the conditions of confirmations stored by an earlier software version, so that the officer sees them before the gate check. */
@Injectable()
export class EarlierConditionsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly conditions: AuthorityConditionsService,
  ) {}

  /** Returns the number of cases. */
  publishMissing(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const caseRefs = await casesWithUnpublishedConditions(tx, BATCH_SIZE);
      if (caseRefs.length === 0) return 0;
      const waiting = [...(await this.cases.lock(tx, caseRefs)).values()].filter(({ phase }) => phase !== 'departed');
      await markConditionsPublished(tx, caseRefs);
      await this.conditions.publish(tx, waiting);
      return caseRefs.length;
    });
  }
}
