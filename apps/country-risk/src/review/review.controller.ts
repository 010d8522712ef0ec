import { Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReplayView, ReviewListQuery, ReviewListView, RiskReviewView, riskReviewView } from './review.dto.js';
import { StoredReviewService } from './stored-review.service.js';

@ApiTags('risk reviews')
@Controller('api/risk-reviews')
export class ReviewController {
  constructor(private readonly reviews: StoredReviewService) {}

  /** The reviews of a case, newest first. */
  @Get()
  @Allows('risk-review.read')
  @ApiOkResponse({ type: ReviewListView })
  @ApiProblems('not-found')
  async list(@CurrentCaller() caller: Caller, @Query() query: ReviewListQuery): Promise<ReviewListView> {
    return { items: await this.reviews.ofCase(caller, query.caseRef) };
  }

  /** A review with its trace: every safeguard, why it came out as it did, and what the destination's profile said that day. */
  @Get(':reviewId')
  @Allows('risk-review.read')
  @ApiOkResponse({ type: RiskReviewView })
  @ApiProblems('not-found', 'review-generalised')
  async read(@CurrentCaller() caller: Caller, @Param('reviewId', UuidPipe) reviewId: string): Promise<RiskReviewView> {
    return riskReviewView(await this.reviews.read(caller, reviewId));
  }

  /** Makes the review again from what is stored and compares the bytes. */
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
