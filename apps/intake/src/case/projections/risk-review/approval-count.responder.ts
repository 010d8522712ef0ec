import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { ApprovalCountQuestion } from '@safeguard/contracts';
import type { ApprovalCountAnswer } from '@safeguard/contracts';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';

/**
 * Tells country-risk how many approvals a change would suspend. `reevaluate_approvals` suspends a valid approval whenever a review brings
 * another outcome digest, better or worse, unless the person has departed. Those are the returns in the state `approved`.
 */
@Controller()
export class ApprovalCountResponder {
  // The default role sees only the cases of the user it acts for, and would count none.
  constructor(@InjectTransactions('projections') private readonly transactions: Transactions) {}

  @MessagePattern<string>(ApprovalCountQuestion.type)
  async count(@Payload() { caseRefs }: ApprovalCountQuestion): Promise<ApprovalCountAnswer> {
    const [counted] = await this.transactions.run(SYSTEM, (tx) =>
      tx.query<[ApprovalCountAnswer]>(
        `SELECT count(*)::int AS approved FROM planned_return WHERE case_ref = ANY ($1) AND state = 'approved'`,
        [caseRefs],
      ),
    );
    return counted;
  }
}
