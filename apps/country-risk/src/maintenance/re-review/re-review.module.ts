import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { ReviewModule } from '../../review/review.module.js';
import { RulebookModule } from '../../rulebook/rulebook.module.js';
import { ComparisonService } from './comparison.service.js';
import { RenewingService } from './renewing.service.js';
import { ReReviewService } from './re-review.service.js';
import { ReReviewWorker } from './re-review.worker.js';
import { SettlementService } from './settlement.service.js';

@Module({
  imports: [ReviewModule, CountryModule, RulebookModule],
  providers: [ComparisonService, RenewingService, SettlementService, ReReviewService, ReReviewWorker],
})
export class ReReviewModule {}
