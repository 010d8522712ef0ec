import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { OverlayModule } from '../../review/overlay.module.js';
import { ReviewModule } from '../../review/review.module.js';
import { RulebookModule } from '../../rulebook/rulebook.module.js';
import { ComparisonService } from './comparison.service.js';
import { RenewingService } from './renewing.service.js';
import { ReReviewService } from './re-review.service.js';
import { ReReviewWorker } from './re-review.worker.js';
import { SettlementService } from './settlement.service.js';
import { StateChangeService } from './state-change.service.js';

@Module({
  imports: [ReviewModule, CountryModule, OverlayModule, RulebookModule],
  providers: [ComparisonService, RenewingService, SettlementService, StateChangeService, ReReviewService, ReReviewWorker],
})
export class ReReviewModule {}
