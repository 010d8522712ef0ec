import { Module } from '@nestjs/common';
import { ErasedCases, ErasedCasesConsumer } from '@safeguard/messaging';
import { CountryEventModule } from '../../country-data/country-event/country-event.module.js';
import { ErasureWorker } from './erasure.worker.js';

@Module({ imports: [CountryEventModule], controllers: [ErasedCasesConsumer], providers: [ErasedCases, ErasureWorker] })
export class ErasureModule {}
