import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { ErasureService } from './erasure.service.js';
import { RetentionClock } from '../../vault/key-store/retention-clock.service.js';

const EVERY_MS = 15_000;

@Injectable()
export class ErasureWorker extends DueTasks {
  constructor(erasures: ErasureService, clock: RetentionClock) {
    super(EVERY_MS, [
      { name: 'retention clock', run: atMostEvery(HOUR_MS, () => clock.step()) },
      { name: 'retention', run: atMostEvery(HOUR_MS, () => erasures.planRetention()) },
      { name: 'erasures', run: (portions) => erasures.eraseDue(portions) },
      { name: 'ends of records', run: () => erasures.endRecords() },
    ]);
  }
}
