import { readFileSync } from 'node:fs';
import { Global, Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { PersistenceModule } from '@safeguard/persistence';
import { RetentionClock } from './retention-clock.service.js';
import type { IntakeConfig } from '../intake.config.js';
import { KeyHousekeepingService } from './key-housekeeping.service.js';
import { KEY_WRAPPER, KeyStore } from './key-store.service.js';
import { KeyStoreWorker } from './key-store.worker.js';
import type { KeyWrapper } from './key-wrapper.js';
import { LocalWrapper } from './local-wrapper.js';
import { RestoredKeys } from './restored-keys.service.js';
import { RootSecret } from './root-secret.service.js';
import { TransitWrapper } from './transit-wrapper.client.js';

type Settings = Pick<
  IntakeConfig,
  'INTAKE_PERSON_KEY_FILE' | 'INTAKE_PERSON_KEYS' | 'INTAKE_TRANSIT_URL' | 'INTAKE_TRANSIT_KEY' | 'INTAKE_TRANSIT_TOKEN_FILE'
>;

function keyFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    throw new Error('INTAKE_PERSON_KEY_FILE cannot be read', { cause });
  }
}

/** The one source of key-encryption keys that is configured; a missing, a doubled or a malformed one stops the start. */
export function keyWrapperOf(settings: Settings): KeyWrapper {
  const { INTAKE_PERSON_KEY_FILE: file, INTAKE_PERSON_KEYS: keys, INTAKE_TRANSIT_URL: url } = settings;
  const { INTAKE_TRANSIT_KEY: key, INTAKE_TRANSIT_TOKEN_FILE: tokenFile } = settings;
  if ([file, keys, url].filter((source) => source !== undefined).length !== 1)
    throw new Error('exactly one of INTAKE_PERSON_KEY_FILE, INTAKE_PERSON_KEYS and INTAKE_TRANSIT_URL must say where the keys are wrapped');
  if (url !== undefined) {
    if (key === undefined || tokenFile === undefined)
      throw new Error('INTAKE_TRANSIT_URL needs INTAKE_TRANSIT_KEY and INTAKE_TRANSIT_TOKEN_FILE');
    return new TransitWrapper({ url, key, tokenFile });
  }
  return new LocalWrapper(keys ?? keyFile(file ?? ''));
}

/** The key store of intake: its own database and role, apart from everything it opens (design 10, ruling 20). */
@Global()
@Module({})
export class KeyStoreModule {
  static forRoot(config: IntakeConfig): DynamicModule {
    return {
      module: KeyStoreModule,
      imports: [PersistenceModule.forRoot({ name: 'keys', url: config.INTAKE_KEYS_DATABASE_URL, entities: [], poolSize: 4 })],
      providers: [
        { provide: KEY_WRAPPER, useFactory: () => keyWrapperOf(config) },
        KeyStore,
        RootSecret,
        KeyHousekeepingService,
        RetentionClock,
        RestoredKeys,
        KeyStoreWorker,
      ],
      exports: [KeyStore, RootSecret, RetentionClock],
    };
  }
}
