import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { Mechanisms } from '../../referral/mechanism/mechanisms.service.js';
import { ReferralSyncService } from './referral-sync.service.js';
import { ReturnNewsService } from './return-news.service.js';

@Injectable()
export class ReferralSyncWorker extends DueTasks {
  constructor(sync: ReferralSyncService, news: ReturnNewsService, mechanisms: Mechanisms) {
    // The worker also runs without a configured mechanism, because the files of a removed mechanism remain.
    super(mechanisms.all.length > 0 ? '1s' : '1m', [
      {
        id: 'returns that match a referral',
        description: 'Updates returns from the referral of the same person.',
        run: (portions) => sync.syncDue(portions),
        runsWhileClockInDoubt: true,
      },
      {
        id: 'news for referrals',
        description: 'Records the progress of returns in their referrals.',
        run: (portions) => news.announceDue(portions),
        runsWhileClockInDoubt: true,
      },
    ]);
  }
}
