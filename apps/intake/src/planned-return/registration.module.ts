import { Module } from '@nestjs/common';
import { CaseActModule } from '../act/case-act.module.js';
import { DisclosureCheckController } from '../disclosure-check/disclosure-check.controller.js';
import { DisclosureCheckService } from '../disclosure-check/disclosure-check.service.js';
import { DraftService } from '../draft/draft.service.js';
import { EvidenceController } from '../evidence/evidence.controller.js';
import { ExternalReferenceController } from '../external-reference/external-reference.controller.js';
import { ExternalReferenceService } from '../external-reference/external-reference.service.js';
import { LessonsController } from '../lessons/lessons.controller.js';
import { LessonsService } from '../lessons/lessons.service.js';
import { AccessService } from '../person/access.service.js';
import { ConsentService } from '../person/consent.service.js';
import { EndedVisitsService } from '../person/ended-visits.service.js';
import { EndedVisitsWorker } from '../person/ended-visits.worker.js';
import { PersonController } from '../person/person.controller.js';
import { WorklistController } from '../worklist/worklist.controller.js';
import { WorklistService } from '../worklist/worklist.service.js';
import { AgeingService } from './ageing.service.js';
import { AgeingWorker } from './ageing.worker.js';
import { CaseFileService } from './case-file.service.js';
import { CaseStateModule } from './case-state.module.js';
import { PlannedReturnController } from './planned-return.controller.js';
import { RegistrationService } from './registration.service.js';
import { ReturnListService } from './return-list.service.js';
import { ReturnViewService } from './return-view.service.js';
import { RevisionRecordService } from './revision-record.service.js';
import { RevisionService } from './revision.service.js';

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
