import { Module } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { AccountConsumer } from '../assignment/account.consumer.js';
import { AccountController } from '../assignment/account.controller.js';
import { AccountInterceptor } from '../assignment/account.interceptor.js';
import { AccountService } from '../assignment/account.service.js';
import { AssignmentController } from '../assignment/assignment.controller.js';
import { AssignmentService } from '../assignment/assignment.service.js';
import { ClosingController } from '../closing/closing.controller.js';
import { ClosingService } from '../closing/closing.service.js';
import { DecisionOutlookController } from '../decision/decision-outlook.controller.js';
import { DecisionOutlookService } from '../decision/decision-outlook.service.js';
import { DecisionController } from '../decision/decision.controller.js';
import { DecisionService } from '../decision/decision.service.js';
import { ReconfirmationService } from '../decision/reconfirmation.service.js';
import { StandingService } from '../decision/standing.service.js';
import { AfterDepartureService } from '../departure/after-departure.service.js';
import { DepartureController } from '../departure/departure.controller.js';
import { DepartureProspectService } from '../departure/departure-prospect.service.js';
import { DepartureService } from '../departure/departure.service.js';
import { FamilyService } from '../departure/family.service.js';
import { JourneyController } from '../journey/journey.controller.js';
import { JourneyNoticeService } from '../journey/journey-notice.service.js';
import { JourneyPlanningService } from '../journey/journey-planning.service.js';
import { JourneyService } from '../journey/journey.service.js';
import { LiftController } from '../lift/lift.controller.js';
import { LiftService } from '../lift/lift.service.js';
import { LetterService } from '../notified/letter.service.js';
import { NotifiedController } from '../notified/notified.controller.js';
import { NotifiedService } from '../notified/notified.service.js';
import { ObjectionController } from '../objection/objection.controller.js';
import { ObjectionService } from '../objection/objection.service.js';
import { RecheckController } from '../recheck/recheck.controller.js';
import { RecheckService } from '../recheck/recheck.service.js';
import { RetractionController } from '../retraction/retraction.controller.js';
import { RetractionService } from '../retraction/retraction.service.js';
import { SamePersonController } from '../same-person/same-person.controller.js';
import { PartnerBarredConsumer } from '../same-person/partner-barred.consumer.js';
import { SamePersonService } from '../same-person/same-person.service.js';
import { SamePersonWorker } from '../same-person/same-person.worker.js';
import { SecondLookService } from '../same-person/second-look.service.js';
import { ServiceChoiceController } from '../service-choice/service-choice.controller.js';
import { ServiceChoiceService } from '../service-choice/service-choice.service.js';
import { StopController } from '../stop/stop.controller.js';
import { StopService } from '../stop/stop.service.js';
import { RestoreService } from '../suspension/restore.service.js';
import { RestoreWorker } from '../suspension/restore.worker.js';
import { SuspensionController } from '../suspension/suspension.controller.js';
import { SuspensionService } from '../suspension/suspension.service.js';
import { TimelineController } from '../timeline/timeline.controller.js';
import { TimelineService } from '../timeline/timeline.service.js';
import { WithdrawalController } from '../withdrawal/withdrawal.controller.js';
import { WithdrawalService } from '../withdrawal/withdrawal.service.js';
import { CaseStateModule } from '../planned-return/case-state.module.js';
import { RegistrationModule } from '../planned-return/registration.module.js';
import { SupportModule } from '../support/support.module.js';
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
