import { Module } from '@nestjs/common';
import { CaseStateModule } from '../planned-return/case-state.module.js';
import { TracingEndService } from '../service-choice/tracing-end.service.js';
import { ActService } from './act.service.js';
import { CaseActService } from './case-act.service.js';

/** The frame of human acts, for every capability that records one. */
@Module({
  imports: [CaseStateModule],
  providers: [ActService, CaseActService, TracingEndService],
  exports: [ActService, CaseActService, TracingEndService],
})
export class CaseActModule {}
