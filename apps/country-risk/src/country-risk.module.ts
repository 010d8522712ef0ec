import { Global, Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { AuditLogModule } from '@safeguard/audit';
import { IdentityModule, oidcIssuers } from '@safeguard/identity';
import { erasedAmong, MessagingModule } from '@safeguard/messaging';
import { PersistenceModule } from '@safeguard/persistence';
import { CountryModule } from './country/country.module.js';
import { CountryEventModule } from './country-event/country-event.module.js';
import { CountryRiskConfig } from './country-risk.config.js';
import { ENTITIES } from './entities.js';
import { ErasureModule } from './erasure/erasure.module.js';
import { FeedModule } from './feed/feed.module.js';
import { ImpactModule } from './impact/impact.module.js';
import { IndicatorModule } from './indicator/indicator.module.js';
import { PublisherModule } from './publisher/publisher.module.js';
import { ReReviewModule } from './re-review/re-review.module.js';
import { ReadinessModule } from './readiness/readiness.module.js';
import { ReviewModule } from './review/review.module.js';
import { RulebookModule } from './rulebook/rulebook.module.js';
import { WaysModule } from './ways/ways.module.js';
import { WhatIfModule } from './what-if/what-if.module.js';

@Global()
@Module({})
class ConfigModule {
  static of(config: CountryRiskConfig): DynamicModule {
    return { module: ConfigModule, providers: [{ provide: CountryRiskConfig, useValue: config }], exports: [CountryRiskConfig] };
  }
}

@Module({})
export class CountryRiskModule {
  static forRoot(config: CountryRiskConfig): DynamicModule {
    return {
      module: CountryRiskModule,
      imports: [
        ConfigModule.of(config),
        PersistenceModule.forRoot({ url: config.DATABASE_URL, entities: ENTITIES }),
        MessagingModule.forRoot({ service: 'country-risk', url: config.AMQP_URL, erasedAmong }),
        AuditLogModule.forRoot({ service: 'country-risk', config }),
        IdentityModule.forRoot(oidcIssuers(config.OIDC_ISSUERS)),
        RulebookModule,
        CountryModule,
        IndicatorModule,
        FeedModule,
        CountryEventModule,
        ReadinessModule,
        ReviewModule,
        WaysModule,
        WhatIfModule,
        ImpactModule,
        PublisherModule,
        ReReviewModule,
        ErasureModule,
      ],
    };
  }
}
