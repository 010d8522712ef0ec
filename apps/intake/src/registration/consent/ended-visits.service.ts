import { Injectable } from '@nestjs/common';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import { systemCallerFor } from '../revision/ageing.service.js';
import type { ConsentDto } from './consent.dto.js';
import { ConsentService } from './consent.service.js';
import { endedVisits } from './person.queries.js';

const PAGE = 50;

/**
 * Records a withdrawal of consent to follow-up visits (CN-05) when a person tells the partner to stop visiting. Otherwise renewed consent
 * would change nothing, and visits would never resume. Consent renewed before the withdrawal was recorded had no effect, so it is recorded
 * again.
 */
@Injectable()
export class EndedVisitsService {
  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly consents: ConsentService,
  ) {}

  /** Returns the number of withdrawals recorded. */
  async record(portions: Portions): Promise<number> {
    const ended = await this.worker.run(SYSTEM, (tx) => portions.take(PAGE, (portion) => endedVisits(tx, portion)));
    let recorded = 0;
    for (const { caseRef, organisation, personRef, at, givenAgain } of ended) {
      const caller = systemCallerFor(organisation, 'visits');
      const statement = { personRef, code: 'CN-05', whose: 'person' } as const;
      try {
        const record = async (tx: Tx): Promise<void> => {
          const recordStatement = (answer: Pick<ConsentDto, 'given' | 'happenedAt'>) =>
            this.consents.recordWithin(tx, caller, caseRef, { ...statement, ...answer }, { isFollowed: true });
          await recordStatement({ given: false, happenedAt: at.toISOString() });
          if (givenAgain !== null) await recordStatement({ given: true, ...givenAgain });
        };
        await this.cases.withKeys(caller, { caseRef, right: 'return.consent' }, () => this.transactions.run(caller, record));
        recorded += 1;
      } catch (error) {
        portions.setAside(caseRef, error);
      }
    }
    return recorded;
  }
}
