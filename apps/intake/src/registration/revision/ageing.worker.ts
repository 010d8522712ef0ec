import { Injectable } from '@nestjs/common';
import { QueueDepth } from '@safeguard/messaging';
import { DueTasks } from '@safeguard/platform';
import { AgeingService } from './ageing.service.js';

/** Starts the daily scan within a minute of startup and of each new day. */
@Injectable()
export class AgeingWorker extends DueTasks {
  constructor(ageing: AgeingService, queues: QueueDepth) {
    super('1m', [
      {
        id: 'derived facts',
        description: 'Updates facts that change with the date, such as the age group.',
        run: queues.throttled(() => ageing.ageNext()),
      },
    ]);
  }
}
