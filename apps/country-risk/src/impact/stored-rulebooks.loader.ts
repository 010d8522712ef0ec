import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { PersistenceModule } from '@safeguard/persistence';
import { loadConfig, PlatformModule } from '@safeguard/platform';
import { IsUrl } from 'class-validator';
import { ProfileService } from '../country/profile.service.js';
import { loadRulebook } from '../rulebook/load-rulebook.js';
import { RulebookService, SHIPPED_RULEBOOK } from '../rulebook/rulebook.service.js';
import { ImpactService } from './impact.service.js';

class DatabaseConfig {
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly DATABASE_URL!: string;
}

/** A minimal module with only the read-only services. */
@Module({})
class ReadingModule {
  static forRoot(): { module: typeof ReadingModule; imports: object[]; providers: object[] } {
    return {
      module: ReadingModule,
      imports: [
        PlatformModule,
        PersistenceModule.forRoot({ url: loadConfig(DatabaseConfig).DATABASE_URL, entities: [], poolSize: 2, allowsStandby: true }),
      ],
      providers: [{ provide: SHIPPED_RULEBOOK, useFactory: () => loadRulebook() }, RulebookService, ProfileService, ImpactService],
    };
  }
}

/** Connects to the database at `DATABASE_URL`, runs the work and disconnects. */
export async function withDatabase<T>(
  work: (of: { readonly rulebooks: RulebookService; readonly impact: ImpactService }) => Promise<T>,
): Promise<T> {
  const app = await NestFactory.createApplicationContext(ReadingModule.forRoot() as never, { logger: ['error'], abortOnError: false });
  try {
    return await work({ rulebooks: app.get(RulebookService), impact: app.get(ImpactService) });
  } finally {
    await app.close();
  }
}
