import { Module } from '@nestjs/common';
import { CaseStateModule } from '../state/case-state.module.js';
import { DueService } from './due.service.js';
import { DueWorker } from './due.worker.js';

@Module({ imports: [CaseStateModule], providers: [DueService, DueWorker], exports: [DueService] })
export class DueModule {}
