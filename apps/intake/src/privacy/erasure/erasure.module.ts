import { Module } from '@nestjs/common';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { ErasureController } from './erasure.controller.js';
import { ErasureRequestService } from './erasure-request.service.js';
import { ErasureService } from './erasure.service.js';
import { ErasureWorker } from './erasure.worker.js';

/** Needs `KeyStore` and `RetentionClock` of the application. */
@Module({ imports: [CaseActModule], controllers: [ErasureController], providers: [ErasureRequestService, ErasureService, ErasureWorker] })
export class ErasureModule {}
