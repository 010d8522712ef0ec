import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { AuditLogModule } from '@safeguard/audit';
import { ReturnRelated } from '@safeguard/contracts';
import { IdentityModule, oidcIssuers } from '@safeguard/identity';
import { erasedAmong, ErasedCases, ErasedCasesConsumer, MessagingModule } from '@safeguard/messaging';
import { PersistenceModule } from '@safeguard/persistence';
import { registerConstraintProblems } from '@safeguard/platform';
import { AnswerLinkController } from './answer-link/answer-link.controller.js';
import { AnswerLinkService } from './answer-link/answer-link.service.js';
import { AnswerLinks } from './answer-link/answer-links.service.js';
import { CountLinkService } from './answer-link/count-link.service.js';
import { LetterConsumer } from './answer-link/letter.consumer.js';
import { LetterService } from './answer-link/letter.service.js';
import { ArrivalController } from './arrival/arrival.controller.js';
import { ArrivalReportService } from './arrival/arrival-report.service.js';
import { ArrivalService } from './arrival/arrival.service.js';
import { RestoreService } from './arrival/restore.service.js';
import { CalendarConsumer } from './calendar/calendar.consumer.js';
import { CalendarService } from './calendar/calendar.service.js';
import { CapacityController } from './capacity/capacity.controller.js';
import { CapacityService } from './capacity/capacity.service.js';
import { CatalogueService } from './catalogue/catalogue.service.js';
import { AnswerService } from './confirmation/answer.service.js';
import { AuthorityConditionsService } from './confirmation/authority-conditions.service.js';
import { ConfirmationController } from './confirmation/confirmation.controller.js';
import { ConfirmationService } from './confirmation/confirmation.service.js';
import { StandingConsumer } from './confirmation/standing.consumer.js';
import { StandingService } from './confirmation/standing.service.js';
import { ErasureService } from './erasure/erasure.service.js';
import { ConcernController } from './follow-up/concern.controller.js';
import { ConcernService } from './follow-up/concern.service.js';
import { FindingsConsumer } from './follow-up/findings.consumer.js';
import { FollowUpController } from './follow-up/follow-up.controller.js';
import { FollowUpPlanService } from './follow-up/follow-up-plan.service.js';
import { FollowUpService } from './follow-up/follow-up.service.js';
import { FundingController } from './funding/funding.controller.js';
import { FundingService } from './funding/funding.service.js';
import { ArrivalHourConsumer } from './hour/arrival-hour.consumer.js';
import { ArrivalHourController } from './hour/arrival-hour.controller.js';
import { ArrivalHourService } from './hour/arrival-hour.service.js';
import { CONSTRAINT_PROBLEMS } from './constraint-problems.js';
import { DemonstrationService } from './partner/demonstration.service.js';
import { BarredPartnerConsumer } from './matching/barred-partner.consumer.js';
import { BarredPartnerService } from './matching/barred-partner.service.js';
import { MatchingController } from './matching/matching.controller.js';
import { MatchingService } from './matching/matching.service.js';
import { PartnerImportController } from './partner/hsds/partner-import.controller.js';
import { PartnerImportService } from './partner/hsds/partner-import.service.js';
import { PartnerNameConsumer } from './partner/partner-name.consumer.js';
import { PartnerController } from './partner/partner.controller.js';
import { PartnerDirectory } from './partner/partner-directory.service.js';
import { OfferedServicesService } from './partner/offered-services.service.js';
import { PartnerService } from './partner/partner.service.js';
import { ReintegrationPartnerConfig } from './reintegration-partner.config.js';
import { ReturnEventConsumer } from './return-event/return-event.consumer.js';
import { ReturnEventService } from './return-event/return-event.service.js';
import { QualityService } from './statistics/quality.service.js';
import { StatisticsController } from './statistics/statistics.controller.js';
import { StatisticsService } from './statistics/statistics.service.js';
import { authoritiesOf } from './support-request/authorities.queries.js';
import { DirectoryChangeService } from './support-request/directory-change.service.js';
import { DueSupportService } from './support-request/due-support.service.js';
import { IntakeFactsService } from './support-request/intake-facts.service.js';
import { NewAddressService } from './support-request/new-address.service.js';
import { MovedDatesService } from './support-request/moved-dates.service.js';
import { SupportCaseService } from './support-request/support-case.service.js';
import { SupportRequestConsumer } from './support-request/support-request.consumer.js';
import { SupportRequestController } from './support-request/support-request.controller.js';
import { SupportRequestService } from './support-request/support-request.service.js';
import { TracingEndService } from './support-request/tracing-end.service.js';
import { NoteController } from './thread/note.controller.js';
import { NoteService } from './thread/note.service.js';
import { DueWorker } from './timer/due.worker.js';
import { CaseEffectsService } from './support-request/case-effects.service.js';
import { DoubtService } from './support-request/doubt.service.js';
import { ENTITIES } from './entities.js';

registerConstraintProblems(CONSTRAINT_PROBLEMS);

@Module({})
export class ReintegrationPartnerModule {
  static forRoot(config: ReintegrationPartnerConfig): DynamicModule {
    return {
      module: ReintegrationPartnerModule,
      imports: [
        PersistenceModule.forRoot({ url: config.DATABASE_URL, entities: ENTITIES }),
        // One batch after the other: two at a time are two of half the size, which cost nearly as much each.
        MessagingModule.forRoot({
          service: 'reintegration-partner',
          url: config.AMQP_URL,
          authoritiesOf,
          erasedAmong,
          // It keeps a partner from her family and her other files.
          outlastsErasure: (type) => type === ReturnRelated.type,
          tuning: { parallelBatches: 1 },
        }),
        AuditLogModule.forRoot({ service: 'reintegration-partner', config }),
        IdentityModule.forRoot(oidcIssuers(config.OIDC_ISSUERS)),
      ],
      controllers: [
        PartnerImportController,
        PartnerController,
        CapacityController,
        SupportRequestController,
        MatchingController,
        ConfirmationController,
        ArrivalHourController,
        NoteController,
        FundingController,
        AnswerLinkController,
        ArrivalController,
        FollowUpController,
        ConcernController,
        StatisticsController,
        SupportRequestConsumer,
        ReturnEventConsumer,
        StandingConsumer,
        ArrivalHourConsumer,
        BarredPartnerConsumer,
        LetterConsumer,
        FindingsConsumer,
        PartnerNameConsumer,
        CalendarConsumer,
        ErasedCasesConsumer,
      ],
      providers: [
        { provide: ReintegrationPartnerConfig, useValue: config },
        CatalogueService,
        CalendarService,
        PartnerDirectory,
        PartnerService,
        OfferedServicesService,
        NewAddressService,
        PartnerImportService,
        DemonstrationService,
        CapacityService,
        SupportCaseService,
        MatchingService,
        BarredPartnerService,
        IntakeFactsService,
        MovedDatesService,
        CaseEffectsService,
        DoubtService,
        TracingEndService,
        SupportRequestService,
        DueSupportService,
        DirectoryChangeService,
        ConfirmationService,
        AnswerService,
        StandingService,
        AuthorityConditionsService,
        ArrivalHourService,
        NoteService,
        FundingService,
        AnswerLinks,
        AnswerLinkService,
        CountLinkService,
        LetterService,
        ArrivalService,
        ArrivalReportService,
        RestoreService,
        FollowUpPlanService,
        FollowUpService,
        ConcernService,
        StatisticsService,
        QualityService,
        ReturnEventService,
        ErasedCases,
        ErasureService,
        DueWorker,
      ],
    };
  }
}
