import { Logger, Module } from '@nestjs/common';
import type { DynamicModule, OnModuleInit } from '@nestjs/common';
import { AuditLogModule } from '@safeguard/audit';
import { IdentityModule, oidcIssuers } from '@safeguard/identity';
import { MessagingModule } from '@safeguard/messaging';
import { PersistenceModule } from '@safeguard/persistence';
import { registerConstraintProblems } from '@safeguard/platform';
import { HumanActsModule } from './case/act/human-acts.module.js';
import { ArrivalModule } from './case/projections/arrival/arrival.module.js';
import { BlindIndexModule } from './registration/blind-index/blind-index.module.js';
import { CalendarModule } from './case/calendar/calendar.module.js';
import { CONSTRAINT_PROBLEMS } from './constraint-problems.js';
import { OversightModule } from './oversight/document-sample/oversight.module.js';
import { DueModule } from './case/due/due.module.js';
import { ENTITIES } from './entities.js';
import { ErasureModule } from './privacy/erasure/erasure.module.js';
import { erasedAmong } from './privacy/erasure/erasure.queries.js';
import { outlastsErasure } from './privacy/erasure/outlasts-erasure.js';
import { EvidenceFileModule } from './documents/evidence-file/evidence-file.module.js';
import { EvidenceRequestModule } from './documents/evidence-request/evidence-request.module.js';
import { HandoverModule } from './travel/handover/handover.module.js';
import { IdentityVaultModule } from './vault/identity-vault/identity-vault.module.js';
import { ImportsModule } from './casework/imports/imports.module.js';
import { IntakeConfig } from './intake.config.js';
import { KeyStoreModule } from './vault/key-store/key-store.module.js';
import { authoritiesOf } from './case/state/authorities.queries.js';
import { RegistrationModule } from './registration/create/registration.module.js';
import { RiskReviewModule } from './case/projections/risk-review/risk-review.module.js';
import { PROCESS_RULES } from './rules/process-rules.js';
import { StatisticsModule } from './oversight/statistics/statistics.module.js';
import { SubjectExportModule } from './privacy/subject-export/subject-export.module.js';
import { SupportModule } from './case/projections/support/support.module.js';

@Module({})
export class IntakeModule implements OnModuleInit {
  onModuleInit(): void {
    new Logger('Intake').log({ digest: PROCESS_RULES.digest }, 'process rules loaded');
  }

  static forRoot(config: IntakeConfig): DynamicModule {
    registerConstraintProblems(CONSTRAINT_PROBLEMS);
    const files = EvidenceFileModule.forRoot(config);
    return {
      module: IntakeModule,
      imports: [
        IdentityModule.forRoot(oidcIssuers(config.OIDC_ISSUERS)),
        PersistenceModule.forRoot({ url: config.DATABASE_URL, entities: ENTITIES }),
        PersistenceModule.forRoot({ name: 'projections', url: config.INTAKE_PROJECTIONS_DATABASE_URL, entities: ENTITIES }),
        PersistenceModule.forRoot({ name: 'worker', url: config.INTAKE_WORKER_DATABASE_URL, entities: ENTITIES, poolSize: 2 }),
        MessagingModule.forRoot({
          service: 'intake',
          url: config.AMQP_URL,
          transactions: 'projections',
          authoritiesOf,
          erasedAmong,
          outlastsErasure,
        }),
        AuditLogModule.forRoot({ service: 'intake', config, sequencer: 'worker' }),
        KeyStoreModule.forRoot(config),
        IdentityVaultModule,
        BlindIndexModule,
        RegistrationModule,
        files,
        EvidenceRequestModule.with(files),
        OversightModule.with(files),
        ImportsModule,
        RiskReviewModule,
        SupportModule,
        ArrivalModule,
        CalendarModule,
        DueModule,
        HumanActsModule,
        HandoverModule,
        ErasureModule,
        StatisticsModule,
        SubjectExportModule.with(files),
      ],
      providers: [{ provide: IntakeConfig, useValue: config }],
    };
  }
}
