import { Injectable } from '@nestjs/common';
import { HOUR_MS, MINUTE_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { ReferralStatistics } from './referral-statistics.service.js';

@Injectable()
export class ReferralStatisticsWorker extends DueTasks {
  constructor(statistics: ReferralStatistics) {
    super(MINUTE_MS, [{ name: 'referral statistics', run: atMostEvery(HOUR_MS, () => statistics.countPeriods()) }]);
  }
}
