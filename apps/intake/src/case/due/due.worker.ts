import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { QueueDepth } from '@safeguard/messaging';
import { purgeAnswersTask } from '@safeguard/persistence';
import { DueTasks } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { DueService } from './due.service.js';

/** Re-derives returns whose state changes with time, and erases abandoned drafts. */
@Injectable()
export class DueWorker extends DueTasks {
  constructor(due: DueService, queues: QueueDepth, @InjectDataSource('worker') dataSource: DataSource) {
    super('1s', [
      // Travellers have their own task, so that a missed arrival is not delayed by the expiring reviews of a large import.
      {
        id: 'state of travellers',
        description: 'Applies the deadlines of persons who are travelling.',
        run: queues.throttled((portions) => due.deriveDue(portions, 'travellers')),
      },
      {
        id: 'state',
        description: 'Applies the deadlines and expiry dates of all other returns.',
        run: queues.throttled((portions) => due.deriveDue(portions)),
        dueInMs: () => due.nextDueInMs(),
      },
      { id: 'idle drafts', every: '1h', description: 'Erases abandoned drafts of returns.', run: () => due.eraseDrafts() },
      purgeAnswersTask(dataSource),
    ]);
  }
}
