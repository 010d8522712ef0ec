import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { StatisticsService } from './statistics.service.js';

const EVERY_MS = 60_000;

@Injectable()
export class StatisticsWorker extends DueTasks {
  constructor(statistics: StatisticsService) {
    super(EVERY_MS, [{ name: 'figures of the quarter', run: atMostEvery(HOUR_MS, () => statistics.closeQuarters()) }]);
  }
}
