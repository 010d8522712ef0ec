import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { ReferralStatistics } from './referral-statistics.service.js';

@Injectable()
export class ReferralStatisticsWorker extends DueTasks {
  constructor(statistics: ReferralStatistics) {
    super('1m', [
      {
        id: 'referral statistics',
        every: '1h',
        description: 'Counts the referral statistics of completed periods.',
        run: () => statistics.countPeriods(),
      },
    ]);
  }
}
