import { Injectable } from '@nestjs/common';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import { forOrganisation } from '../revision/ageing.service.js';
import type { ConsentDto } from './consent.dto.js';
import { ConsentService } from './consent.service.js';
import { endedVisits } from './person.queries.js';

const PAGE = 50;

/**
 * Whoever tells the partner that they want no more visits takes CN-05 back. It is put on record here too: else the word given anew would
 * change nothing, and nobody would visit again. Given anew before that, it did change nothing, and is said once more.
 */
@Injectable()
export class EndedVisitsService {
  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly consents: ConsentService,
  ) {}

  /** Returns how many were recorded. */
  async record(portions: Portions): Promise<number> {
    const ended = await this.worker.run(SYSTEM, (tx) => portions.take(PAGE, (portion) => endedVisits(tx, portion)));
    let recorded = 0;
    for (const { caseRef, organisation, personRef, at, givenAgain } of ended) {
      const caller = forOrganisation(organisation, 'visits');
      const word = { personRef, code: 'CN-05', whose: 'person' } as const;
      try {
        const record = async (tx: Tx): Promise<void> => {
          const say = (said: Pick<ConsentDto, 'given' | 'happenedAt'>) =>
            this.consents.recordWithin(tx, caller, caseRef, { ...word, ...said }, { isFollowed: true });
          await say({ given: false, happenedAt: at.toISOString() });
          if (givenAgain !== null) await say({ given: true, ...givenAgain });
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
