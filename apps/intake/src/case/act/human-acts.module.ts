import { Module } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { AccountConsumer } from '../../casework/assignment/account.consumer.js';
import { AccountController } from '../../casework/assignment/account.controller.js';
import { AccountInterceptor } from '../../casework/assignment/account.interceptor.js';
import { AccountService } from '../../casework/assignment/account.service.js';
import { AssignmentController } from '../../casework/assignment/assignment.controller.js';
import { AssignmentService } from '../../casework/assignment/assignment.service.js';
import { ClosingController } from '../../travel/closing/closing.controller.js';
import { ClosingService } from '../../travel/closing/closing.service.js';
import { DecisionOutlookController } from '../../decision/approval/decision-outlook.controller.js';
import { DecisionOutlookService } from '../../decision/approval/decision-outlook.service.js';
import { DecisionController } from '../../decision/approval/decision.controller.js';
import { DecisionService } from '../../decision/approval/decision.service.js';
import { ReconfirmationService } from '../../decision/approval/reconfirmation.service.js';
import { StandingService } from '../../decision/approval/freshness.service.js';
import { AfterDepartureService } from '../../travel/departure/after-departure.service.js';
import { DepartureController } from '../../travel/departure/departure.controller.js';
import { DepartureProspectService } from '../../travel/departure/departure-prospect.service.js';
import { DepartureService } from '../../travel/departure/departure.service.js';
import { FamilyService } from '../../travel/departure/family.service.js';
import { JourneyController } from '../../travel/journey/journey.controller.js';
import { JourneyNoticeService } from '../../travel/journey/journey-notice.service.js';
import { JourneyPlanningService } from '../../travel/journey/journey-planning.service.js';
import { JourneyService } from '../../travel/journey/journey.service.js';
import { LiftController } from '../../decision/lift/lift.controller.js';
import { LiftService } from '../../decision/lift/lift.service.js';
import { LetterService } from '../../travel/notified/letter.service.js';
import { NotifiedController } from '../../travel/notified/notified.controller.js';
import { NotifiedService } from '../../travel/notified/notified.service.js';
import { ObjectionController } from '../../decision/objection/objection.controller.js';
import { ObjectionService } from '../../decision/objection/objection.service.js';
import { RecheckController } from '../../travel/recheck/recheck.controller.js';
import { RecheckService } from '../../travel/recheck/recheck.service.js';
import { RetractionController } from '../../casework/retraction/retraction.controller.js';
import { RetractionService } from '../../casework/retraction/retraction.service.js';
import { SamePersonController } from '../../registration/same-person/same-person.controller.js';
import { PartnerBarredConsumer } from '../../registration/same-person/partner-barred.consumer.js';
import { SamePersonService } from '../../registration/same-person/same-person.service.js';
import { SamePersonWorker } from '../../registration/same-person/same-person.worker.js';
import { SecondLookService } from '../../registration/same-person/duplicate-rescan.service.js';
import { ServiceChoiceController } from '../../registration/service-choice/service-choice.controller.js';
import { ServiceChoiceService } from '../../registration/service-choice/service-choice.service.js';
import { StopController } from '../../decision/stop/stop.controller.js';
import { StopService } from '../../decision/stop/stop.service.js';
import { RestoreService } from '../../decision/suspension/restore.service.js';
import { RestoreWorker } from '../../decision/suspension/restore.worker.js';
import { SuspensionController } from '../../decision/suspension/suspension.controller.js';
import { SuspensionService } from '../../decision/suspension/suspension.service.js';
import { TimelineController } from '../../casework/timeline/timeline.controller.js';
import { TimelineService } from '../../casework/timeline/timeline.service.js';
import { WithdrawalController } from '../../decision/withdrawal/withdrawal.controller.js';
import { WithdrawalService } from '../../decision/withdrawal/withdrawal.service.js';
import { CaseStateModule } from '../state/case-state.module.js';
import { RegistrationModule } from '../../registration/create/registration.module.js';
import { SupportModule } from '../projections/support/support.module.js';
import { CaseActModule } from './case-act.module.js';

/** Everything people do to a case between registration and its end. */
@Module({
  imports: [CaseActModule, CaseStateModule, RegistrationModule, SupportModule],
  controllers: [
    DecisionController,
    DecisionOutlookController,
    ObjectionController,
    StopController,
    SamePersonController,
    PartnerBarredConsumer,
    WithdrawalController,
    NotifiedController,
    RecheckController,
    ServiceChoiceController,
    SuspensionController,
    LiftController,
    JourneyController,
    DepartureController,
    ClosingController,
    RetractionController,
    AssignmentController,
    AccountController,
    AccountConsumer,
    TimelineController,
  ],
  providers: [
    StandingService,
    DecisionService,
    DecisionOutlookService,
    ReconfirmationService,
    ObjectionService,
    StopService,
    SamePersonService,
    SamePersonWorker,
    SecondLookService,
    WithdrawalService,
    NotifiedService,
    LetterService,
    RecheckService,
    ServiceChoiceService,
    SuspensionService,
    RestoreService,
    RestoreWorker,
    LiftService,
    JourneyService,
    JourneyPlanningService,
    JourneyNoticeService,
    DepartureService,
    DepartureProspectService,
    AfterDepartureService,
    FamilyService,
    ClosingService,
    RetractionService,
    AssignmentService,
    AccountService,
    { provide: APP_INTERCEPTOR, useClass: AccountInterceptor },
    TimelineService,
  ],
  exports: [JourneyService, TimelineService],
})
export class HumanActsModule {}
