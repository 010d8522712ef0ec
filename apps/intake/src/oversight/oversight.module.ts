import { Module } from '@nestjs/common';
import { CaseModule } from '../case/case.module.js';
import { DocumentsModule } from '../documents/documents.module.js';
import { DocumentCallController } from './document-call/document-call.controller.js';
import { DocumentCallService } from './document-call/document-call.service.js';
import { DocumentSampleController } from './document-sample/document-sample.controller.js';
import { DocumentSampleService } from './document-sample/document-sample.service.js';
import { DocumentSampleWorker } from './document-sample/document-sample.worker.js';
import { LessonsController } from './lessons/lessons.controller.js';
import { LessonsService } from './lessons/lessons.service.js';
import { StatisticsController } from './statistics/statistics.controller.js';
import { StatisticsService } from './statistics/statistics.service.js';
import { StatisticsWorker } from './statistics/statistics.worker.js';

/** Layer 10: monitors' document checks, statistics and lessons. */
@Module({
  imports: [CaseModule, DocumentsModule],
  controllers: [DocumentCallController, DocumentSampleController, LessonsController, StatisticsController],
  providers: [DocumentCallService, DocumentSampleService, DocumentSampleWorker, LessonsService, StatisticsService, StatisticsWorker],
})
export class OversightModule {}
