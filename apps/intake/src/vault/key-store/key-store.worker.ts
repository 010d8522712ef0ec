import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks, ReadinessChecks } from '@safeguard/platform';
import { KeyHousekeepingService } from './key-housekeeping.service.js';
import { KeyStore } from './key-store.service.js';
import { RestoredKeys } from './restored-keys.service.js';

const EVERY_MS = 60_000;

@Injectable()
export class KeyStoreWorker extends DueTasks {
  constructor(housekeeping: KeyHousekeepingService, restored: RestoredKeys, keys: KeyStore, readiness: ReadinessChecks) {
    super(EVERY_MS, [
      { name: 'keys to wrap anew', run: atMostEvery(HOUR_MS, () => housekeeping.rewrap()) },
      { name: 'keys without a case', run: atMostEvery(HOUR_MS, () => housekeeping.purgeUnclaimed()) },
      { name: 'keys that came back', run: atMostEvery(HOUR_MS, () => restored.destroyAgain()) },
    ]);
    // A return can be stopped without them: no balancer may take intake away for their sake.
    readiness.register('keys', () => keys.reach(), { isNeeded: false });
  }
}
