import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { PersistenceModule } from '@safeguard/persistence';
import { loadConfig, PlatformModule } from '@safeguard/platform';
import { IsJSON, IsUrl } from 'class-validator';
import { ProfileService } from '../country/profile.service.js';
import { statesIn } from '../review/authority-states.service.js';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import { RulebookService, SHIPPED_RULEBOOK } from '../rulebook/rulebook.service.js';
import { ImpactService } from './impact.service.js';

class ReadingConfig {
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly DATABASE_URL!: string;
  @IsJSON() readonly COUNTRY_RISK_AUTHORITY_STATES: string = '{}';
}

interface Reading {
  readonly rulebooks: RulebookService;
  readonly impact: ImpactService;
  /** The configured State of each authority. */
  readonly states: ReadonlyMap<string, string>;
}

/** A minimal module with only the read-only services. */
@Module({})
class ReadingModule {
  static forRoot(): { module: typeof ReadingModule; imports: object[]; providers: object[] } {
    return {
      module: ReadingModule,
      imports: [
        PlatformModule,
        PersistenceModule.forRoot({ url: loadConfig(ReadingConfig).DATABASE_URL, entities: [], poolSize: 2, allowsStandby: true }),
      ],
      providers: [{ provide: SHIPPED_RULEBOOK, useFactory: () => loadRulebook() }, RulebookService, ProfileService, ImpactService],
    };
  }
}

/** Connects to the database at `DATABASE_URL`, runs the work and disconnects. */
export async function withDatabase<T>(work: (of: Reading) => Promise<T>): Promise<T> {
  const states = statesIn(loadConfig(ReadingConfig).COUNTRY_RISK_AUTHORITY_STATES);
  const app = await NestFactory.createApplicationContext(ReadingModule.forRoot() as never, { logger: ['error'], abortOnError: false });
  try {
    return await work({ rulebooks: app.get(RulebookService), impact: app.get(ImpactService), states });
  } finally {
    await app.close();
  }
}
