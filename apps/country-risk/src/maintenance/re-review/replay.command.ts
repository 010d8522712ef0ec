import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { PersistenceModule } from '@safeguard/persistence';
import { loadConfig, PlatformModule } from '@safeguard/platform';
import { IsUrl } from 'class-validator';
import { ProfileService } from '../../country/profile.service.js';
import { ReplayService } from '../../review/replay.service.js';
import { loadRulebook } from '../../rulebook/load-rulebook.js';
import { RulebookService, SHIPPED_RULEBOOK } from '../../rulebook/rulebook.service.js';

if (process.argv.slice(2).join(' ') !== 'replay --all') {
  process.stderr.write('return-safeguard reviews replay --all    recomputes every stored review and compares it byte for byte\n');
  process.exit(2);
}

class ReplayConfig {
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly DATABASE_URL!: string;
}

/** Contains only read-only services, because a replay neither writes nor sends anything. */
@Module({
  imports: [
    PlatformModule,
    PersistenceModule.forRoot({ url: loadConfig(ReplayConfig).DATABASE_URL, entities: [], poolSize: 2, allowsStandby: true }),
  ],
  providers: [{ provide: SHIPPED_RULEBOOK, useFactory: () => loadRulebook() }, RulebookService, ProfileService, ReplayService],
})
class ReplayModule {}

const app = await NestFactory.createApplicationContext(ReplayModule, { logger: ['error'], abortOnError: false });
const began = process.hrtime.bigint();
const { replayed, different, generalised } = await app.get(ReplayService).replayAll((reviewId) => {
  process.stdout.write(`${reviewId} comes out otherwise\n`);
});
const seconds = Number(process.hrtime.bigint() - began) / 1e9;
await app.close();
process.stdout.write(
  `${String(replayed)} reviews replayed, ${String(replayed - different)} to the same bytes, ${String(different)} not; ${String(Math.round(replayed / seconds))}/s\n`,
);
if (generalised > 0) process.stdout.write(`${String(generalised)} more are of erased persons: what they were made of is generalised\n`);
process.exitCode = different === 0 ? 0 : 1;
