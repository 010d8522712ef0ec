import { Injectable } from '@nestjs/common';
import { RiskReviewCompleted } from '@safeguard/contracts';
import type { RiskReviewsRenewed } from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { AnswerService } from '../answer.service.js';
import { storeReviews } from './risk-review.queries.js';

/** Records country-risk's reviews for every revision. Only the current revision's review is used. */
@Injectable()
export class RiskReviewService {
  constructor(private readonly answers: AnswerService) {}

  record(batch: readonly Received<RiskReviewCompleted>[]): Promise<void> {
    return this.answers.record(batch, storeReviews);
  }

  recordRenewed(batch: readonly Received<RiskReviewsRenewed>[]): Promise<void> {
    return this.answers.recordMultiCase(batch, reviewsIn, storeReviews);
  }
}

const reviewsIn = ({ cases, ...outcome }: RiskReviewsRenewed): RiskReviewCompleted[] =>
  cases.map((one) => Object.assign(new RiskReviewCompleted(), outcome, one));
