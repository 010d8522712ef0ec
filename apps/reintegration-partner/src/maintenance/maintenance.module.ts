import { Module } from '@nestjs/common';
import { ErasedCases, ErasedCasesConsumer } from '@safeguard/messaging';
import { SupportModule } from '../support/support.module.js';
import { DirectoryModule } from '../directory/directory.module.js';
import { ErasureService } from './erasure/erasure.service.js';
import { QualityService } from './statistics/quality.service.js';
import { StatisticsController } from './statistics/statistics.controller.js';
import { StatisticsService } from './statistics/statistics.service.js';
import { DueWorker } from './timer/due.worker.js';

/** Erasure, statistics and the worker that runs all scheduled tasks. */
@Module({
  imports: [SupportModule, DirectoryModule],
  controllers: [StatisticsController, ErasedCasesConsumer],
  providers: [StatisticsService, QualityService, ErasedCases, ErasureService, DueWorker],
})
export class MaintenanceModule {}
