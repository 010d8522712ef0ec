import { Module } from '@nestjs/common';
import { BlindIndexService } from './blind-index.service.js';
import { BlindIndexWorker } from './blind-index.worker.js';

/** Needs the `IdentityVault` of the application. */
@Module({ providers: [BlindIndexService, BlindIndexWorker] })
export class BlindIndexModule {}
