import { Module } from '@nestjs/common';
import { CaseStateModule } from '../../state/case-state.module.js';
import { SupportConsumer } from './support.consumer.js';
import { SupportService } from './support.service.js';

@Module({ imports: [CaseStateModule], controllers: [SupportConsumer], providers: [SupportService], exports: [SupportService] })
export class SupportModule {}
