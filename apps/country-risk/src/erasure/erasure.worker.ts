import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { ErasedCases } from '@safeguard/messaging';
import { forgetAnswers } from '@safeguard/persistence';
import { Clock, DueTasks } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { EventAlerts } from '../country-event/event-alerts.service.js';
import { forgetIncidents, reduceReviews } from './erasure.queries.js';

const EVERY_MS = 15_000;

/** Reviews of erased persons keep what intake said may be left of them; remembered answers go. */
@Injectable()
export class ErasureWorker extends DueTasks {
  constructor(erased: ErasedCases, events: EventAlerts, clock: Clock, @InjectDataSource() dataSource: DataSource) {
    super(EVERY_MS, [
      {
        name: 'erased persons',
        run: (portions) =>
          erased.reduceDue(portions, async (tx, caseRefs, left) => {
            await reduceReviews(tx, caseRefs, left, clock.now());
            await forgetIncidents(tx, caseRefs);
            await events.clearOf(tx, caseRefs);
          }),
      },
      forgetAnswers(dataSource),
    ]);
  }
}
