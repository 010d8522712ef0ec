import { Global, Module } from '@nestjs/common';
import type { DynamicModule } from '@nestjs/common';
import { PersistenceModule } from '@safeguard/persistence';
import type { IntakeConfig } from '../../intake.config.js';
import { KeyHousekeepingService } from './key-housekeeping.service.js';
import { KEY_WRAPPER, KeyStore } from './key-store.service.js';
import { KeyStoreWorker } from './key-store.worker.js';
import { keyWrapperOf } from './key-wrapper.loader.js';
import { RestoredKeys } from './restored-keys.service.js';
import { RetentionClock } from './retention-clock.service.js';
import { RootSecret } from './root-secret.service.js';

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
