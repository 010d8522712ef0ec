import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { HOUR_MS } from '@safeguard/contracts';
import { QueueDepth } from '@safeguard/messaging';
import { forgetAnswers } from '@safeguard/persistence';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { DataSource } from 'typeorm';
import { DueService } from './due.service.js';

const EVERY_MS = 1_000;
const HOUSEKEEPING_EVERY_MS = HOUR_MS;

/** Returns whose state time changes, and drafts that nobody goes on with. */
@Injectable()
export class DueWorker extends DueTasks {
  constructor(due: DueService, queues: QueueDepth, @InjectDataSource('worker') dataSource: DataSource) {
    super(EVERY_MS, [
      // That somebody has not arrived does not wait for the reviews of a whole import to end.
      { name: 'state of travellers', run: queues.unhurried((portions) => due.deriveDue(portions, 'travellers')) },
      { name: 'state', run: queues.unhurried((portions) => due.deriveDue(portions)) },
      { name: 'idle drafts', run: atMostEvery(HOUSEKEEPING_EVERY_MS, () => due.eraseDrafts()) },
      forgetAnswers(dataSource),
    ]);
  }
}
