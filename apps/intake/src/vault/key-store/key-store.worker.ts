import { Injectable } from '@nestjs/common';
import { DueTasks, ReadinessChecks } from '@safeguard/platform';
import { KeyHousekeepingService } from './key-housekeeping.service.js';
import { KeyStore } from './key-store.service.js';
import { RestoredKeys } from './restored-keys.service.js';

@Injectable()
export class KeyStoreWorker extends DueTasks {
  constructor(housekeeping: KeyHousekeepingService, restored: RestoredKeys, keys: KeyStore, readiness: ReadinessChecks) {
    super('1m', [
      {
        id: 'keys to rewrap',
        every: '1h',
        description: 'Encrypts data keys with the current master key after a rotation.',
        run: () => housekeeping.rewrap(),
      },
      {
        id: 'keys without a case',
        every: '1h',
        description: 'Destroys the keys of registrations that never committed.',
        run: () => housekeeping.purgeUnclaimed(),
      },
      {
        id: 'keys that came back',
        every: '1h',
        description: 'Destroys erased keys again after a restore of the key store.',
        run: () => restored.destroyAgain(),
      },
    ]);
    // Registers the key store as optional for readiness. A return can be stopped without the keys, so their outage must not make a load
    // balancer remove intake.
    readiness.register('keys', () => keys.ping(), { isNeeded: false });
  }
}
