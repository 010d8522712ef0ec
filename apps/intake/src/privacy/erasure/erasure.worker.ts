import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { ErasureService } from './erasure.service.js';
import { RetentionClock } from '../../vault/key-store/retention-clock.service.js';

@Injectable()
export class ErasureWorker extends DueTasks {
  constructor(erasures: ErasureService, clock: RetentionClock) {
    super('15s', [
      { id: 'retention clock', every: '1h', description: 'Advances the date that retention trusts.', run: () => clock.step() },
      {
        id: 'retention',
        every: '1h',
        description: 'Plans the erasure of cases whose retention period has ended.',
        run: () => erasures.planRetention(),
      },
      { id: 'erasures', description: 'Carries out erasures that are due.', run: (portions) => erasures.eraseDue(portions) },
      {
        id: 'ends of records',
        description: 'Deletes decision records after their retention period.',
        run: () => erasures.deleteExpiredRecords(),
      },
    ]);
  }
}
