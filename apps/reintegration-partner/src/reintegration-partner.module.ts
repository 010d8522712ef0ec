import { Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { AuditLogModule } from '@safeguard/audit';
import { ReturnRelated } from '@safeguard/contracts';
import { IdentityModule, oidcIssuers } from '@safeguard/identity';
import { erasedAmong, MessagingModule } from '@safeguard/messaging';
import { PersistenceModule } from '@safeguard/persistence';
import { registerConstraintProblems } from '@safeguard/platform';
import { CatalogueModule } from './catalogue/catalogue.module.js';
import { CONSTRAINT_PROBLEMS } from './constraint-problems.js';
import { DirectoryModule } from './directory/directory.module.js';
import { ENTITIES } from './entities.js';
import { LinksModule } from './links/links.module.js';
import { MaintenanceModule } from './maintenance/maintenance.module.js';
import { MatchingModule } from './matching/matching.module.js';
import { ReintegrationPartnerConfig } from './reintegration-partner.config.js';
import { authoritiesOf } from './support/support-request/authorities.queries.js';
import { SupportModule } from './support/support.module.js';

registerConstraintProblems(CONSTRAINT_PROBLEMS);

@Module({})
export class ReintegrationPartnerModule {
  static forRoot(config: ReintegrationPartnerConfig): DynamicModule {
    return {
      module: ReintegrationPartnerModule,
      // Makes the configuration available in every layer.
      global: true,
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
        // Lowest layer first: each imports only those before it.
        CatalogueModule,
        MatchingModule,
        SupportModule,
        DirectoryModule,
        LinksModule,
        MaintenanceModule,
      ],
      providers: [{ provide: ReintegrationPartnerConfig, useValue: config }],
      exports: [ReintegrationPartnerConfig],
    };
  }
}
