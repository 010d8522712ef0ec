import { Module } from '@nestjs/common';
import { IndicatorModule } from '../indicator/indicator.module.js';
import { FeedFetchService } from './feed-fetch.service.js';
import { FeedMetrics } from './feed-metrics.service.js';
import { FeedStateService } from './feed-state.service.js';
import { CountryFeedController } from './feed.controller.js';
import { FeedWorker } from './feed.worker.js';

@Module({
  imports: [IndicatorModule],
  controllers: [CountryFeedController],
  providers: [FeedStateService, FeedFetchService, FeedWorker, FeedMetrics],
})
export class FeedModule {}
