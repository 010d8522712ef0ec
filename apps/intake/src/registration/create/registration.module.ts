import { Module } from '@nestjs/common';
import { CaseActModule } from '../../case/act/case-act.module.js';
import { DisclosureCheckController } from '../../privacy/disclosure-check/disclosure-check.controller.js';
import { DisclosureCheckService } from '../../privacy/disclosure-check/disclosure-check.service.js';
import { DraftService } from '../draft/draft.service.js';
import { EvidenceController } from '../evidence/evidence.controller.js';
import { ExternalReferenceController } from '../external-reference/external-reference.controller.js';
import { ExternalReferenceService } from '../external-reference/external-reference.service.js';
import { LessonsController } from '../../oversight/lessons/lessons.controller.js';
import { LessonsService } from '../../oversight/lessons/lessons.service.js';
import { AccessService } from '../access/access.service.js';
import { ConsentService } from '../consent/consent.service.js';
import { EndedVisitsService } from '../consent/ended-visits.service.js';
import { EndedVisitsWorker } from '../consent/ended-visits.worker.js';
import { PersonController } from '../consent/person.controller.js';
import { WorklistController } from '../../casework/worklist/worklist.controller.js';
import { WorklistService } from '../../casework/worklist/worklist.service.js';
import { AgeingService } from '../revision/ageing.service.js';
import { AgeingWorker } from '../revision/ageing.worker.js';
import { CaseFileService } from '../revision/case-file.service.js';
import { CaseStateModule } from '../../case/state/case-state.module.js';
import { PlannedReturnController } from '../../casework/returns/planned-return.controller.js';
import { RegistrationService } from './registration.service.js';
import { ReturnListService } from '../../casework/returns/return-list.service.js';
import { ReturnViewService } from '../../casework/returns/return-view.service.js';
import { RevisionRecordService } from '../revision/revision-record.service.js';
import { RevisionService } from '../revision/revision.service.js';

/** How a return gets on record, and how it is read. */
@Module({
  imports: [CaseActModule, CaseStateModule],
  controllers: [
    PlannedReturnController,
    EvidenceController,
    PersonController,
    DisclosureCheckController,
    LessonsController,
    ExternalReferenceController,
    WorklistController,
  ],
  providers: [
    RegistrationService,
    RevisionService,
    RevisionRecordService,
    CaseFileService,
    ReturnListService,
    ReturnViewService,
    DraftService,
    ConsentService,
    EndedVisitsService,
    EndedVisitsWorker,
    AccessService,
    DisclosureCheckService,
    LessonsService,
    ExternalReferenceService,
    AgeingService,
    AgeingWorker,
    WorklistService,
  ],
  exports: [AgeingService, CaseFileService, RegistrationService, RevisionService, ReturnViewService],
})
export class RegistrationModule {}
