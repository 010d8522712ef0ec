import { Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { ReplayView, ReviewListQuery, ReviewListView, RiskReviewView, riskReviewView } from './review.dto.js';
import { StoredReviewService } from './stored-review.service.js';

@Controller('api/risk-reviews')
export class ReviewController {
  constructor(private readonly reviews: StoredReviewService) {}

  /** Lists the reviews of a case, newest first. */
  @Read('', { right: 'risk-review.read', answer: ReviewListView, problems: ['not-found'] })
  async list(@CurrentCaller() caller: Caller, @Query() query: ReviewListQuery): Promise<ReviewListView> {
    return { items: await this.reviews.ofCase(caller, query.caseRef) };
  }

  /** Returns a review with its trace: every safeguard with the reasons for its result, and the destination's profile on that day. */
  @Read(':reviewId', { right: 'risk-review.read', answer: RiskReviewView, problems: ['review-generalised'] })
  async read(@CurrentCaller() caller: Caller, @UuidParam('reviewId') reviewId: string): Promise<RiskReviewView> {
    return riskReviewView(await this.reviews.read(caller, reviewId));
  }

  /** Repeats the review from its stored inputs and compares the result byte for byte. */
  @Action(':reviewId/replay', { right: 'risk-review.replay', status: 200, answer: ReplayView, problems: ['review-generalised'] })
  async replay(@CurrentCaller() caller: Caller, @UuidParam('reviewId') reviewId: string): Promise<ReplayView> {
    return this.reviews.replay(caller, reviewId);
  }
}
