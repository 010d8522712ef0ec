import { Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReplayView, ReviewListQuery, ReviewListView, RiskReviewView, riskReviewView } from './review.dto.js';
import { StoredReviewService } from './stored-review.service.js';

@Controller('api/risk-reviews')
export class ReviewController {
  constructor(private readonly reviews: StoredReviewService) {}

  /** Lists the reviews of a case, newest first. */
  @Get()
  @Allows('risk-review.read')
  @ApiOkResponse({ type: ReviewListView })
  @ApiProblems('not-found')
  async list(@CurrentCaller() caller: Caller, @Query() query: ReviewListQuery): Promise<ReviewListView> {
    return { items: await this.reviews.ofCase(caller, query.caseRef) };
  }

  /** Returns a review with its trace: every safeguard with the reasons for its result, and the destination's profile on that day. */
  @Get(':reviewId')
  @Allows('risk-review.read')
  @ApiOkResponse({ type: RiskReviewView })
  @ApiProblems('not-found', 'review-generalised')
  async read(@CurrentCaller() caller: Caller, @Param('reviewId', UuidPipe) reviewId: string): Promise<RiskReviewView> {
    return riskReviewView(await this.reviews.read(caller, reviewId));
  }

  /** Repeats the review from its stored inputs and compares the result byte for byte. */
  @Post(':reviewId/replay')
  @HttpCode(200)
  @Allows('risk-review.replay')
  @Idempotent()
  @ApiOkResponse({ type: ReplayView })
  @ApiProblems('not-found', 'review-generalised')
  async replay(@CurrentCaller() caller: Caller, @Param('reviewId', UuidPipe) reviewId: string): Promise<ReplayView> {
    return this.reviews.replay(caller, reviewId);
  }
}
