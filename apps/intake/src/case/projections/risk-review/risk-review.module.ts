import { Module } from '@nestjs/common';
import { CaseStateModule } from '../../state/case-state.module.js';
import { ApprovalCountResponder } from './approval-count.responder.js';
import { ReviewReasonsController } from './reasons.controller.js';
import { ReviewReasonsService } from './reasons.service.js';
import { RiskReviewConsumer } from './risk-review.consumer.js';
import { RiskReviewService } from './risk-review.service.js';

@Module({
  imports: [CaseStateModule],
  controllers: [RiskReviewConsumer, ReviewReasonsController, ApprovalCountResponder],
  providers: [RiskReviewService, ReviewReasonsService],
})
export class RiskReviewModule {}
