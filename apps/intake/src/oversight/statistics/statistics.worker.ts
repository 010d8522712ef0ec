import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { StatisticsService } from './statistics.service.js';
import { YearlyReportService } from './yearly-report.service.js';

@Injectable()
export class StatisticsWorker extends DueTasks {
  constructor(statistics: StatisticsService, years: YearlyReportService) {
    super('1m', [
      {
        id: 'figures of the quarter',
        every: '1h',
        description: 'Counts the statistics of completed quarters.',
        run: () => statistics.closeQuarters(),
      },
      { id: 'figures of the year', every: '1h', description: 'Counts the outcomes of completed years.', run: () => years.countYears() },
    ]);
  }
}
