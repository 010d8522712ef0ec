import { Module } from '@nestjs/common';
import { SupportModule } from '../support/support.module.js';
import { EarlierConditionsService } from './earlier-conditions.service.js';
import { EarlierFundingService } from './earlier-funding.service.js';
import { UpgradesWorker } from './upgrades.worker.js';

/** One-off backfills of data that an earlier release stored. */
@Module({ imports: [SupportModule], providers: [EarlierConditionsService, EarlierFundingService, UpgradesWorker] })
export class UpgradesModule {}
