import { Controller } from '@nestjs/common';
import { MessagePattern, Payload } from '@nestjs/microservices';
import { RiskReviewStandingQuestion, StandingAnswer } from '@safeguard/contracts';
import { FreshnessService } from './freshness.service.js';

@Controller()
export class FreshnessResponder {
  constructor(private readonly freshness: FreshnessService) {}

  /** Answers intake's freshness check at decision and departure (docs/concepts/decisions.md#guards). */
  @MessagePattern<string>(RiskReviewStandingQuestion.type)
  answer(@Payload() question: RiskReviewStandingQuestion): Promise<StandingAnswer> {
    return this.freshness.answer(question);
  }
}
