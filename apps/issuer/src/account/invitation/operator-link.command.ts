/** Prints a one-time link that creates an operator's account. `return-safeguard init` and `invite-operator` run it. */
import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { PickType } from '@nestjs/swagger';
import { PersistenceModule } from '@safeguard/persistence';
import { loadConfig, PlatformModule, KeyFileCipher } from '@safeguard/platform';
import { cipherOf } from '../../issuer-cipher.js';
import { IssuerConfig } from '../../issuer.config.js';
import { OperatorLinks } from './operator-link.service.js';
import { staffRoles } from './staff.config.js';

class LinkConfig extends PickType(IssuerConfig, [
  'DATABASE_URL',
  'ISSUER_URL',
  'ISSUER_KEY_FILE',
  'ISSUER_STAFF',
  'ISSUER_INVITATION_HOURS',
] as const) {}

@Module({})
class LinkModule {}

async function createLink(config: LinkConfig): Promise<string> {
  const [organisation] = [...staffRoles(config.ISSUER_STAFF)].find(([, roles]) => roles.includes('operator')) ?? [];
  if (organisation === undefined) throw new Error('ISSUER_STAFF gives no organisation the role "operator". Add it, and restart.');
  const app = await NestFactory.createApplicationContext(
    {
      module: LinkModule,
      imports: [PlatformModule, PersistenceModule.forRoot({ url: config.DATABASE_URL, entities: [], poolSize: 2, allowsStandby: true })],
      providers: [{ provide: KeyFileCipher, useFactory: () => cipherOf(config) }, OperatorLinks],
    },
    { logger: ['error'], abortOnError: false },
  );
  try {
    const secret = await app.get(OperatorLinks).create(organisation, config.ISSUER_INVITATION_HOURS);
    return `${config.ISSUER_URL.replace(/\/$/, '')}/invitation/${secret}`;
  } finally {
    await app.close();
  }
}

try {
  process.stdout.write(`${await createLink(loadConfig(LinkConfig))}\n`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
