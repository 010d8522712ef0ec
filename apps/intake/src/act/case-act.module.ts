import { Module } from '@nestjs/common';
import { BareRevisionService } from '../planned-return/bare-revision.service.js';
import { CaseStateModule } from '../planned-return/case-state.module.js';
import { RelatedCasesService } from '../same-person/related-cases.service.js';
import { TracingEndService } from '../service-choice/tracing-end.service.js';
import { ActService } from './act.service.js';
import { CaseActService, TracingEnd } from './case-act.service.js';

/** The frame of human acts, for every capability that records one. */
@Module({
  imports: [CaseStateModule],
  providers: [
    { provide: TracingEnd, useExisting: TracingEndService },
    ActService,
    CaseActService,
    RelatedCasesService,
    BareRevisionService,
    TracingEndService,
  ],
  exports: [ActService, CaseActService, RelatedCasesService, BareRevisionService, TracingEndService],
})
export class CaseActModule {}
