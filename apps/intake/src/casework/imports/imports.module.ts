import { Module } from '@nestjs/common';
import { JobController } from '../jobs/job.controller.js';
import { JobStore } from '../jobs/job-store.service.js';
import { RegistrationModule } from '../../registration/create/registration.module.js';
import { ImportApplicationService } from './import-application.service.js';
import { ImportController } from './import.controller.js';
import { ImportPreviewService } from './import-preview.service.js';
import { ImportWorker } from './import.worker.js';
import { WaitingRows } from './waiting-rows.service.js';

@Module({
  imports: [RegistrationModule],
  controllers: [ImportController, JobController],
  providers: [JobStore, ImportPreviewService, ImportApplicationService, ImportWorker, WaitingRows],
})
export class ImportsModule {}
