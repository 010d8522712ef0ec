import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { ErasedCases } from '@safeguard/messaging';
import { purgeAnswersTask } from '@safeguard/persistence';
import { Clock, DueTasks } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { EventAlerts } from '../../review/event-alerts/event-alerts.service.js';
import { deleteIncidents, reduceReviews } from './erasure.queries.js';

/** Reduces the reviews of erased persons to the data that intake allows to be kept, and deletes stored idempotent responses. */
@Injectable()
export class ErasureWorker extends DueTasks {
  constructor(erased: ErasedCases, events: EventAlerts, clock: Clock, @InjectDataSource() dataSource: DataSource) {
    super('15s', [
      {
        id: 'erased persons',
        description: 'Deletes what the service holds about erased cases.',
        run: (portions) =>
          erased.reduceDue(portions, async (tx, caseRefs, left) => {
            await reduceReviews(tx, caseRefs, left, clock.now());
            await deleteIncidents(tx, caseRefs);
            await events.clearForCases(tx, caseRefs);
          }),
      },
      purgeAnswersTask(dataSource),
    ]);
  }
}
