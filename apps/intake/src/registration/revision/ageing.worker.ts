import { Injectable } from '@nestjs/common';
import { QueueDepth } from '@safeguard/messaging';
import { DueTasks } from '@safeguard/platform';
import { AgeingService } from './ageing.service.js';

const EVERY_MS = 60_000;

/** Begins within a minute of a start, and of each new day. */
@Injectable()
export class AgeingWorker extends DueTasks {
  constructor(ageing: AgeingService, queues: QueueDepth) {
    super(EVERY_MS, [{ name: 'derived facts', run: queues.unhurried(() => ageing.ageNext()) }]);
  }
}
