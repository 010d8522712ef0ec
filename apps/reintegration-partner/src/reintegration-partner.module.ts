import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { AuditLogModule } from '@safeguard/audit';
import { ReturnRelated } from '@safeguard/contracts';
import { IdentityModule, oidcIssuers } from '@safeguard/identity';
import { erasedAmong, ErasedCases, ErasedCasesConsumer, MessagingModule } from '@safeguard/messaging';
import { PersistenceModule } from '@safeguard/persistence';
import { registerConstraintProblems } from '@safeguard/platform';
import { AnswerLinkController } from './links/answer-link.controller.js';
import { AnswerLinkService } from './links/answer-link.service.js';
import { AnswerLinks } from './links/answer-links.service.js';
import { CountLinkService } from './links/capacity-link.service.js';
import { LetterConsumer } from './links/letter.consumer.js';
import { LetterService } from './links/letter.service.js';
import { ArrivalController } from './support/arrival/arrival.controller.js';
import { ArrivalReportService } from './support/arrival/arrival-report.service.js';
import { ArrivalService } from './support/arrival/arrival.service.js';
import { RestoreService } from './support/arrival/restore.service.js';
import { CalendarConsumer } from './catalogue/calendar/calendar.consumer.js';
import { CalendarService } from './catalogue/calendar/calendar.service.js';
import { CapacityController } from './directory/capacity/capacity.controller.js';
import { CapacityService } from './directory/capacity/capacity.service.js';
import { CatalogueService } from './catalogue/catalogue.service.js';
import { AnswerService } from './support/confirmation/answer.service.js';
import { AuthorityConditionsService } from './support/confirmation/authority-conditions.service.js';
import { ConfirmationController } from './support/confirmation/confirmation.controller.js';
import { ConfirmationService } from './support/confirmation/confirmation.service.js';
import { StandingConsumer } from './support/confirmation/freshness-check.consumer.js';
import { StandingService } from './support/confirmation/freshness-check.service.js';
import { ErasureService } from './maintenance/erasure/erasure.service.js';
import { ConcernController } from './support/follow-up/concern.controller.js';
import { ConcernService } from './support/follow-up/concern.service.js';
import { FindingsConsumer } from './support/follow-up/findings.consumer.js';
import { FollowUpController } from './support/follow-up/follow-up.controller.js';
import { FollowUpPlanService } from './support/follow-up/follow-up-plan.service.js';
import { FollowUpService } from './support/follow-up/follow-up.service.js';
import { FundingController } from './directory/funding/funding.controller.js';
import { FundingService } from './directory/funding/funding.service.js';
import { ArrivalHourConsumer } from './support/arrival-time/arrival-time.consumer.js';
import { ArrivalHourController } from './support/arrival-time/arrival-time.controller.js';
import { ArrivalHourService } from './support/arrival-time/arrival-time.service.js';
import { CONSTRAINT_PROBLEMS } from './constraint-problems.js';
import { DemonstrationService } from './directory/partner/demonstration.service.js';
import { BarredPartnerConsumer } from './support/partner-search/barred-partner.consumer.js';
import { BarredPartnerService } from './support/partner-search/barred-partner.service.js';
import { MatchingController } from './support/partner-search/matching.controller.js';
import { MatchingService } from './support/partner-search/matching.service.js';
import { PartnerImportController } from './directory/partner/hsds/partner-import.controller.js';
import { PartnerImportService } from './directory/partner/hsds/partner-import.service.js';
import { PartnerNameConsumer } from './directory/partner/partner-name.consumer.js';
import { PartnerController } from './directory/partner/partner.controller.js';
import { PartnerDirectory } from './matching/partner-directory.service.js';
import { OfferedServicesService } from './directory/partner/offered-services.service.js';
import { PartnerService } from './directory/partner/partner.service.js';
import { ReintegrationPartnerConfig } from './reintegration-partner.config.js';
import { ReturnEventConsumer } from './support/return-event/return-event.consumer.js';
import { ReturnEventService } from './support/return-event/return-event.service.js';
import { QualityService } from './maintenance/statistics/quality.service.js';
import { StatisticsController } from './maintenance/statistics/statistics.controller.js';
import { StatisticsService } from './maintenance/statistics/statistics.service.js';
import { authoritiesOf } from './support/support-request/authorities.queries.js';
import { DirectoryChangeService } from './support/support-request/directory-change.service.js';
import { DueSupportService } from './support/support-request/due-support.service.js';
import { IntakeFactsService } from './support/support-request/intake-facts.service.js';
import { NewAddressService } from './support/support-request/new-address.service.js';
import { MovedDatesService } from './support/support-request/moved-dates.service.js';
import { SupportCaseService } from './support/support-request/support-case.service.js';
import { SupportRequestConsumer } from './support/support-request/support-request.consumer.js';
import { SupportRequestController } from './support/support-request/support-request.controller.js';
import { SupportRequestService } from './support/support-request/support-request.service.js';
import { TracingEndService } from './support/support-request/tracing-end.service.js';
import { NoteController } from './support/thread/note.controller.js';
import { NoteService } from './support/thread/note.service.js';
import { DueWorker } from './maintenance/timer/due.worker.js';
import { CaseEffectsService } from './support/support-request/case-effects.service.js';
import { DoubtService } from './support/support-request/reaffirmation.service.js';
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
