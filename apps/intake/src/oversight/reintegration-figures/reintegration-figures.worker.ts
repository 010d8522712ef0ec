import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { YearlyFiguresService } from './yearly-figures.service.js';

@Injectable()
export class ReintegrationFiguresWorker extends DueTasks {
  constructor(figures: YearlyFiguresService) {
    super('1m', [
      {
        id: 'reintegration figures',
        every: '1h',
        description: 'Counts the reintegration figures of completed years.',
        run: () => figures.countYears(),
      },
    ]);
  }
}
