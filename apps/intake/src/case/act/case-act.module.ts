import { Module } from '@nestjs/common';
import { BareRevisionService } from '../../registration/revision/refusal-revision.service.js';
import { CaseStateModule } from '../state/case-state.module.js';
import { RelatedCasesService } from '../../registration/same-person/related-cases.service.js';
import { TracingEndService } from '../../registration/service-choice/tracing-end.service.js';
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
