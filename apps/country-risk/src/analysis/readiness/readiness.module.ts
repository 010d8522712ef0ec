import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { CountryEventModule } from '../../country-data/country-event/country-event.module.js';
import { IndicatorModule } from '../../country-data/indicator/indicator.module.js';
import { OverlayModule } from '../../review/overlay.module.js';
import { ReviewModule } from '../../review/review.module.js';
import { RulebookModule } from '../../rulebook/rulebook.module.js';
import { AuthorityStatesController } from './authority-states.controller.js';
import { CheckedCountriesController } from './checked-countries.controller.js';
import { ChecksService } from './checks.service.js';
import { EditionExtensionService } from './edition-extension.service.js';
import { ReadinessController } from './readiness.controller.js';
import { ReadinessService } from './readiness.service.js';

@Module({
  imports: [CountryModule, CountryEventModule, IndicatorModule, OverlayModule, ReviewModule, RulebookModule],
  controllers: [AuthorityStatesController, CheckedCountriesController, ReadinessController],
  providers: [ChecksService, EditionExtensionService, ReadinessService],
})
export class ReadinessModule {}
