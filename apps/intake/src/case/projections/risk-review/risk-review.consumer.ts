import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { RiskReviewCompleted, RiskReviewsRenewed } from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { RiskReviewService } from './risk-review.service.js';

@Controller()
export class RiskReviewConsumer {
  constructor(private readonly reviews: RiskReviewService) {}

  @EventPattern<string>(RiskReviewCompleted.type)
  async onReviews(@Payload() batch: Received<RiskReviewCompleted>[]): Promise<void> {
    await this.reviews.record(batch);
  }

  @EventPattern<string>(RiskReviewsRenewed.type)
  async onRenewed(@Payload() batch: Received<RiskReviewsRenewed>[]): Promise<void> {
    await this.reviews.recordRenewed(batch);
  }
}
