import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { DocumentCallController } from '../document-call/document-call.controller.js';
import { DocumentCallService } from '../document-call/document-call.service.js';
import { DocumentSampleController } from './document-sample.controller.js';
import { DocumentSampleService } from './document-sample.service.js';
import { DocumentSampleWorker } from './document-sample.worker.js';

/** What monitors do about documents. */
@Module({})
export class OversightModule {
  static with(files: DynamicModule): DynamicModule {
    return {
      module: OversightModule,
      imports: [CaseActModule, files],
      controllers: [DocumentCallController, DocumentSampleController],
      providers: [DocumentCallService, DocumentSampleService, DocumentSampleWorker],
    };
  }
}
