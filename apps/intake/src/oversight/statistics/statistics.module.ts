import { Module } from '@nestjs/common';
import { StatisticsController } from './statistics.controller.js';
import { StatisticsService } from './statistics.service.js';
import { StatisticsWorker } from './statistics.worker.js';

@Module({ controllers: [StatisticsController], providers: [StatisticsService, StatisticsWorker] })
export class StatisticsModule {}
