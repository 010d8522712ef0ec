import { Module } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { CaseModule } from '../case/case.module.js';
import { DecisionModule } from '../decision/decision.module.js';
import { DocumentsModule } from '../documents/documents.module.js';
import { ReferralModule } from '../referral/referral.module.js';
import { RegistrationModule } from '../registration/registration.module.js';
import { TravelModule } from '../travel/travel.module.js';
import { AssessmentDraftService } from './assessment/assessment-draft.service.js';
import { AssessmentSigningService } from './assessment/assessment-signing.service.js';
import { AssessmentStore } from './assessment/assessment-store.service.js';
import { AssessmentViewService } from './assessment/assessment-view.service.js';
import { AssessmentController } from './assessment/assessment.controller.js';
import { CitationService } from './assessment/citation.service.js';
import { OutdatedReportConsumer } from './assessment/outdated-report.consumer.js';
import { OutdatedReportService } from './assessment/outdated-report.service.js';
import { AccountConsumer } from './assignment/account.consumer.js';
import { AccountController } from './assignment/account.controller.js';
import { AccountInterceptor } from './assignment/account.interceptor.js';
import { AccountService } from './assignment/account.service.js';
import { AssignmentController } from './assignment/assignment.controller.js';
import { AssignmentService } from './assignment/assignment.service.js';
import { ChangeFeedController } from './change-feed/change-feed.controller.js';
import { ChangeFeedService } from './change-feed/change-feed.service.js';
import { CorrectionsController } from './corrections/corrections.controller.js';
import { CorrectionsService } from './corrections/corrections.service.js';
import { ImportApplicationService } from './imports/import-application.service.js';
import { FileInspectionService } from './imports/file-inspection.service.js';
import { ImportMappingController } from './imports/import-mapping.controller.js';
import { ImportMappingService } from './imports/import-mapping.service.js';
import { ImportPreviewService } from './imports/import-preview.service.js';
import { ImportController } from './imports/import.controller.js';
import { ImportWorker } from './imports/import.worker.js';
import { WaitingRows } from './imports/waiting-rows.service.js';
import { JobStore } from './jobs/job-store.service.js';
import { JobController } from './jobs/job.controller.js';
import { CaseNoteController } from './notes/case-note.controller.js';
import { CaseNoteService } from './notes/case-note.service.js';
import { ReferralNoteController } from './notes/referral-note.controller.js';
import { ReferralNoteService } from './notes/referral-note.service.js';
import { OverviewController } from './overview/overview.controller.js';
import { OverviewService } from './overview/overview.service.js';
import { CaseUpdateService } from './register-sync/case-update.service.js';
import { ChangeDecisionService } from './register-sync/change-decision.service.js';
import { ChangeListService } from './register-sync/change-list.service.js';
import { ComparedCases } from './register-sync/compared-cases.service.js';
import { StagedUpdates } from './register-sync/staged-updates.service.js';
import { SyncAlertService } from './register-sync/sync-alert.service.js';
import { SyncAlertWorker } from './register-sync/sync-alert.worker.js';
import { UpdateApplicationService } from './register-sync/update-application.service.js';
import { RowCases } from './register-sync/row-cases.service.js';
import { UpdatePreviewService } from './register-sync/update-preview.service.js';
import { RegisterSyncController } from './register-sync/register-sync.controller.js';
import { ClaimService } from './reintegration/claim.service.js';
import { FundingService } from './reintegration/funding.service.js';
import { Donors } from './reintegration/donors.service.js';
import { FinalReportService } from './reintegration/final-report.service.js';
import { OutcomeService } from './reintegration/outcome.service.js';
import { PaymentService } from './reintegration/payment.service.js';
import { PlanActService } from './reintegration/plan-act.service.js';
import { PlanListController } from './reintegration/plan-list.controller.js';
import { PlanMoneyController } from './reintegration/plan-money.controller.js';
import { PlanReadingService } from './reintegration/plan-reading.service.js';
import { PlanWatchService } from './reintegration/plan-watch.service.js';
import { PlanWorker } from './reintegration/plan.worker.js';
import { PlanWritingService } from './reintegration/plan-writing.service.js';
import { PlanController } from './reintegration/plan.controller.js';
import { RetractionController } from './retraction/retraction.controller.js';
import { RetractionService } from './retraction/retraction.service.js';
import { PlannedReturnController } from './returns/planned-return.controller.js';
import { ReturnListService } from './returns/return-list.service.js';
import { ReturnViewService } from './returns/return-view.service.js';
import { TaskController } from './tasks/task.controller.js';
import { TaskService } from './tasks/task.service.js';
import { TimelineController } from './timeline/timeline.controller.js';
import { TimelineService } from './timeline/timeline.service.js';
import { FiguresService } from './worklist/figures.service.js';
import { WorklistExportController } from './worklist/worklist-export.controller.js';
import { WorklistExportService } from './worklist/worklist-export.service.js';
import { WorklistController } from './worklist/worklist.controller.js';
import { WorklistService } from './worklist/worklist.service.js';
import { WaitingInvitationsController } from './waiting-invitations/waiting-invitations.controller.js';
import { WaitingInvitationsService } from './waiting-invitations/waiting-invitations.service.js';

/** Layer 9: reading and listing returns, assignment, retraction, imports and reintegration plans. */
@Module({
  imports: [ReferralModule, CaseModule, RegistrationModule, DocumentsModule, DecisionModule, TravelModule],
  controllers: [
    AccountConsumer,
    AccountController,
    WaitingInvitationsController,
    AssignmentController,
    AssessmentController,
    OutdatedReportConsumer,
    CaseNoteController,
    ReferralNoteController,
    ChangeFeedController,
    CorrectionsController,
    ImportController,
    ImportMappingController,
    JobController,
    OverviewController,
    PlanListController,
    PlanMoneyController,
    PlanController,
    PlannedReturnController,
    RegisterSyncController,
    RetractionController,
    TaskController,
    TimelineController,
    WorklistController,
    WorklistExportController,
  ],
  providers: [
    AccountService,
    WaitingInvitationsService,
    AssignmentService,
    FiguresService,
    FileInspectionService,
    AssessmentDraftService,
    AssessmentSigningService,
    AssessmentStore,
    AssessmentViewService,
    CitationService,
    OutdatedReportService,
    CaseNoteService,
    ReferralNoteService,
    ChangeFeedService,
    CorrectionsService,
    ImportApplicationService,
    ImportMappingService,
    ImportPreviewService,
    ImportWorker,
    JobStore,
    CaseUpdateService,
    ChangeDecisionService,
    ChangeListService,
    ComparedCases,
    StagedUpdates,
    SyncAlertService,
    SyncAlertWorker,
    UpdateApplicationService,
    UpdatePreviewService,
    RowCases,
    ClaimService,
    FundingService,
    Donors,
    FinalReportService,
    OutcomeService,
    OverviewService,
    PaymentService,
    PlanActService,
    PlanReadingService,
    PlanWatchService,
    PlanWorker,
    PlanWritingService,
    RetractionService,
    ReturnListService,
    ReturnViewService,
    TaskService,
    TimelineService,
    WaitingRows,
    WorklistExportService,
    WorklistService,
    { provide: APP_INTERCEPTOR, useClass: AccountInterceptor },
  ],
  exports: [AccountService, AssessmentStore, Donors, PaymentService, PlanReadingService, ReturnViewService, TimelineService],
})
export class CaseworkModule {}
