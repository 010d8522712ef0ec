import { Module } from '@nestjs/common';
import { RulebookModule } from '../rulebook/rulebook.module.js';
import { CountryController } from './country.controller.js';
import { CountryService } from './country.service.js';
import { IncidentConsumer } from './incident.consumer.js';
import { IncidentService } from './incident.service.js';
import { ProfileChangeService } from './profile-change.service.js';
import { ProfileService } from './profile.service.js';
import { RegionOverrideController } from './region-override.controller.js';
import { RegionOverrideService } from './region-override.service.js';
import { SecondAnalystService } from './second-analyst.service.js';
import { SettlementRecordService } from './settlement-record.service.js';

@Module({
  imports: [RulebookModule],
  controllers: [CountryController, IncidentConsumer, RegionOverrideController],
  providers: [
    CountryService,
    IncidentService,
    ProfileService,
    ProfileChangeService,
    RegionOverrideService,
    SecondAnalystService,
    SettlementRecordService,
  ],
  exports: [IncidentService, ProfileService, ProfileChangeService, RegionOverrideService, SecondAnalystService, SettlementRecordService],
})
export class CountryModule {}
