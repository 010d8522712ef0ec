import { Controller, Get, Param } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { dayOf } from '@safeguard/contracts';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { StoredReviewService } from '../review/stored-review.service.js';
import { rulebookFor } from '../rulebook/compile-rulebook.js';
import { decisiveAnswers } from './decisive-answers.js';
import { betweenOthers } from './between-others.service.js';
import { returnWays } from './return-ways.js';
import { WaysView, waysView } from './ways.dto.js';

@ApiTags('risk reviews')
@Controller('api/risk-reviews/:reviewId/ways')
export class WaysController {
  constructor(private readonly reviews: StoredReviewService) {}

  /**
   * What would have to change: for each safeguard that stands the shortest ways to satisfy it, minimal sets of steps for the whole return,
   * and which unknown facts to ask for first. Never suggests that an established fact be another.
   */
  @Get()
  @Allows('risk-review.read')
  @ApiOkResponse({ type: WaysView })
  @ApiProblems('not-found')
  async read(@CurrentCaller() caller: Caller, @Param('reviewId', UuidPipe) reviewId: string): Promise<WaysView> {
    const { reviewCase, destination, rulebook, stored } = await this.reviews.read(caller, reviewId);
    const of = {
      review: reviewCase,
      destination,
      rulebook: rulebookFor(rulebook, reviewCase.state),
      today: dayOf(stored.asOf),
    };
    return waysView(await betweenOthers(returnWays(of)), await betweenOthers(decisiveAnswers(of)));
  }
}
