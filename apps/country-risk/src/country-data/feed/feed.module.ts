import { Module } from '@nestjs/common';
import { ReportModule } from '../../information/report/report.module.js';
import { IndicatorModule } from '../indicator/indicator.module.js';
import { FeedFetchService } from './feed-fetch.service.js';
import { FeedMetrics } from './feed-metrics.service.js';
import { FeedStateService } from './feed-state.service.js';
import { CountryFeedController } from './feed.controller.js';
import { FeedWorker } from './feed.worker.js';
import { UkNotesService } from './uk-notes/uk-notes.service.js';

@Module({
  imports: [IndicatorModule, ReportModule],
  controllers: [CountryFeedController],
  providers: [FeedStateService, FeedFetchService, FeedWorker, FeedMetrics, UkNotesService],
})
export class FeedModule {}
