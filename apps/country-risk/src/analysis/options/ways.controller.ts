import { Controller } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { StoredReviewService } from '../../review/stored-review.service.js';
import { rulebookFor } from '../../rulebook/compile-rulebook.js';
import { decisiveAnswers } from './decisive-answers.js';
import { runCooperatively } from './run-cooperatively.service.js';
import { findReturnOptions } from './return-options.js';
import { WaysView, waysView } from './ways.dto.js';

@Controller('api/risk-reviews/:reviewId/ways')
export class WaysController {
  constructor(private readonly reviews: StoredReviewService) {}

  /**
   * Returns the options for satisfying each outstanding safeguard. It includes minimal sets of steps for the whole return, and the unknown
   * facts to ask for first. It never suggests changing an established fact.
   */
  @Read('', { right: 'risk-review.read', answer: WaysView })
  async read(@CurrentCaller() caller: Caller, @UuidParam('reviewId') reviewId: string): Promise<WaysView> {
    const { reviewCase, destination, rulebook, stored } = await this.reviews.read(caller, reviewId);
    const of = {
      review: reviewCase,
      destination,
      rulebook: rulebookFor(rulebook, reviewCase.state),
      today: dayOf(stored.asOf),
    };
    return waysView(await runCooperatively(findReturnOptions(of)), await runCooperatively(decisiveAnswers(of)));
  }
}
