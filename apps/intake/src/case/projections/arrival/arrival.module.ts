import { Module } from '@nestjs/common';
import { CaseStateModule } from '../../state/case-state.module.js';
import { ArrivalConsumer } from './arrival.consumer.js';
import { ArrivalService } from './arrival.service.js';

@Module({ imports: [CaseStateModule], controllers: [ArrivalConsumer], providers: [ArrivalService] })
export class ArrivalModule {}
