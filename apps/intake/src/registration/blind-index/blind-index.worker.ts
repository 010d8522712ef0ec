import { Injectable } from '@nestjs/common';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { BlindIndexService } from './blind-index.service.js';

const EVERY_MS = 1_000;
const REST_MS = 60_000;

/** Beside the service and not before it: a million identities take longer than a start may. */
@Injectable()
export class BlindIndexWorker extends DueTasks {
  constructor(index: BlindIndexService) {
    super(EVERY_MS, [{ name: 'names on file before the upgrade', run: atMostEvery(REST_MS, () => index.catchUp()) }]);
  }
}
