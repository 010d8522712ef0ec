import { Module } from '@nestjs/common';
import { MatchingModule } from '../matching/matching.module.js';
import { SupportModule } from '../support/support.module.js';
import { CapacityController } from './capacity/capacity.controller.js';
import { CapacityService } from './capacity/capacity.service.js';
import { FundingController } from './funding/funding.controller.js';
import { FundingService } from './funding/funding.service.js';
import { DemonstrationService } from './partner/demonstration.service.js';
import { PartnerImportController } from './partner/hsds/partner-import.controller.js';
import { PartnerImportService } from './partner/hsds/partner-import.service.js';
import { OfferedServicesService } from './partner/offered-services.service.js';
import { PartnerNameConsumer } from './partner/partner-name.consumer.js';
import { PartnerController } from './partner/partner.controller.js';
import { PartnerService } from './partner/partner.service.js';
import { ServingPartnersService } from './partner/serving-partners.service.js';

/** Partners, their capacity and the authorities' funding terms. */
@Module({
  imports: [MatchingModule, SupportModule],
  controllers: [PartnerImportController, PartnerController, CapacityController, FundingController, PartnerNameConsumer],
  providers: [
    PartnerService,
    ServingPartnersService,
    OfferedServicesService,
    PartnerImportService,
    DemonstrationService,
    CapacityService,
    FundingService,
  ],
  exports: [PartnerService, CapacityService],
})
export class DirectoryModule {}
