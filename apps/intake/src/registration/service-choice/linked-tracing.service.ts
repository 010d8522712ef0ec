import { Injectable } from '@nestjs/common';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { CaseActService } from '../../case/act/case-act.service.js';
import { systemCallerFor } from '../revision/ageing.service.js';
import { casesWithRefusedTracing } from './service-choice.queries.js';
import { TracingEndService } from './tracing-end.service.js';

const PAGE = 50;
/** Uses the consent permission, because a consent refusal is accepted in every state and a service choice is not. */
const RIGHT = 'return.consent';

/**
 * Ends family tracing that the person refused on a linked case. The system does this, because the user who records the refusal may not
 * change another authority's case.
 */
@Injectable()
export class LinkedTracingService {
  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly tracing: TracingEndService,
  ) {}

  /** Returns the number of cases on which tracing ended. */
  async endRefused(portions: Portions): Promise<number> {
    const refused = await this.worker.run(SYSTEM, (tx) => portions.take(PAGE, (portion) => casesWithRefusedTracing(tx, portion)));
    let ended = 0;
    for (const { caseRef, organisation } of refused) {
      const caller = systemCallerFor(organisation, 'tracing');
      try {
        await this.transactions.run(caller, (tx) =>
          this.cases.performWithin(tx, caller, { caseRef, right: RIGHT }, async (_, { returnId }, now) => {
            await this.tracing.endIfUnwanted(tx, returnId, { caller, right: RIGHT }, now);
            return { result: {} };
          }),
        );
        ended += 1;
      } catch (error) {
        portions.setAside(caseRef, error);
      }
    }
    return ended;
  }
}
