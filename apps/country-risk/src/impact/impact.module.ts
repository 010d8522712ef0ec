import { Module } from '@nestjs/common';
import { CountryModule } from '../country/country.module.js';
import { ReviewModule } from '../review/review.module.js';
import { RulebookModule } from '../rulebook/rulebook.module.js';
import { ChangeImpactService } from './change-impact.service.js';
import { ImpactController } from './impact.controller.js';
import { ImpactService } from './impact.service.js';

@Module({
  imports: [CountryModule, ReviewModule, RulebookModule],
  controllers: [ImpactController],
  providers: [ImpactService, ChangeImpactService],
  exports: [ChangeImpactService],
})
export class ImpactModule {}
