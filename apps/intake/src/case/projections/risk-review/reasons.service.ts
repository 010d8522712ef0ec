import { Injectable } from '@nestjs/common';
import { messageOf, RiskReviewReasonsAnswer, RiskReviewReasonsQuestion } from '@safeguard/contracts';
import { purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { RabbitMqClient } from '@safeguard/messaging';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { notFound, requireVisibleCase } from '../../act/roles-on-case.service.js';
import { CaseStateService } from '../../state/case-state.service.js';
import type { ReviewReasonsView } from './reasons.dto.js';

const ANSWER_WITHIN_MS = 5_000;

/**
 * Fetches the reasons for open safeguards for the person's representatives. Country-risk has the reasons, but does not know who has access
 * to the case.
 */
@Injectable()
export class ReviewReasonsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly client: RabbitMqClient,
    private readonly clock: Clock,
  ) {}

  /** Returns the reasons from the case's current review. Throws 503 `service-unavailable` if country-risk does not respond. */
  async read(caller: Caller, caseRef: string): Promise<ReviewReasonsView> {
    const reviewId = await this.transactions.run(caller, async (tx) => {
      const { returnId, roles } = await requireVisibleCase(tx, caller, caseRef, 'return.read-reasons');
      const [snapshot] = await this.states.load(tx, [returnId]);
      if (snapshot === undefined) throw notFound();
      const entry = { action: 'return.read', caller, subject: caseRef, detail: { purpose: purposeOf(roles), what: 'review' } };
      await recordAudit(tx, entry, this.clock.now());
      return snapshot.review?.reviewId;
    });
    if (reviewId === undefined) return { safeguards: [], factors: [], destination: {} };
    try {
      const question = messageOf(RiskReviewReasonsQuestion, { caseRef, reviewId });
      const answer = await this.client.ask(question, RiskReviewReasonsAnswer, { timeoutMs: ANSWER_WITHIN_MS });
      return {
        safeguards: answer.safeguards,
        factors: answer.factors ?? [],
        destination: answer.destination,
      } as unknown as ReviewReasonsView;
    } catch {
      const detail = 'The reasons for the open safeguards are temporarily unavailable. Try again.';
      throw new Problem('service-unavailable', 503, detail, { service: 'country-risk' });
    }
  }
}
