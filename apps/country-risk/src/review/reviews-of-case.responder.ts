import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { ReviewsQuestion } from '@safeguard/contracts';
import type { ReviewsAnswer } from '@safeguard/contracts';
import { riskReviewView } from './review.dto.js';
import { StoredReviewService } from './stored-review.service.js';

/** Supplies a case's reviews for intake's export of all data about a person. */
@Controller()
export class ReviewsOfCaseResponder {
  constructor(private readonly reviews: StoredReviewService) {}

  @MessagePattern<string>(ReviewsQuestion.type)
  async answer(@Payload() { caseRef, skip }: ReviewsQuestion): Promise<ReviewsAnswer> {
    const { reviews, newest } = await this.reviews.onRecord(caseRef.toLowerCase(), skip);
    const whole: object[] = newest === undefined ? [] : [riskReviewView(newest)];
    return { reviews: [...whole, ...reviews.slice(whole.length)] as Record<string, unknown>[] };
  }
}
