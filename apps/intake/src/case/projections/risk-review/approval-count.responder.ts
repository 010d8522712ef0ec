import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { ApprovalCountQuestion } from '@safeguard/contracts';
import type { ApprovalCountAnswer } from '@safeguard/contracts';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';

/**
 * Tells country-risk how many approvals a change would suspend, by counting the returns in the state `approved`. `reevaluate_approvals`
 * suspends a valid approval whenever a review has a different outcome digest, better or worse, unless the person has departed.
 */
@Controller()
export class ApprovalCountResponder {
  // Uses the `projections` role. The default role can read only the acting user's cases, so its count would be zero.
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
