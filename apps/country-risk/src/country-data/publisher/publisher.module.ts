import { Module } from '@nestjs/common';
import { CountryModule } from '../../country/country.module.js';
import { ImpactModule } from '../../impact/impact.module.js';
import { IndicatorModule } from '../indicator/indicator.module.js';
import { RulebookModule } from '../../rulebook/rulebook.module.js';
import { PublisherPreviewService } from './publisher-preview.service.js';
import { PublisherUploadService } from './publisher-upload.service.js';
import { PublisherController } from './publisher.controller.js';
import { PublisherService } from './publisher.service.js';

@Module({
  imports: [CountryModule, ImpactModule, IndicatorModule, RulebookModule],
  controllers: [PublisherController],
  providers: [PublisherService, PublisherPreviewService, PublisherUploadService],
})
export class PublisherModule {}
