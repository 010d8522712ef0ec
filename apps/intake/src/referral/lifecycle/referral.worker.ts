import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { ReferralDrafts } from '../form/referral-drafts.service.js';
import { ReferralBackground } from './background.service.js';

/** Runs the background tasks of referrals even if no mechanism is configured, because referrals from an earlier mechanism may remain. */
@Injectable()
export class ReferralWorker extends DueTasks {
  constructor(background: ReferralBackground, drafts: ReferralDrafts) {
    super('2s', [
      { id: 'referral deadlines', description: 'Applies the deadlines of referrals.', run: (portions) => background.deriveDue(portions) },
      {
        id: 'referral erasure',
        description: 'Erases referrals that are due for erasure.',
        run: (portions) => background.eraseDue(portions),
      },
      { id: 'idle referral drafts', every: '1h', description: 'Erases abandoned drafts of referrals.', run: () => drafts.eraseIdle() },
    ]);
  }
}
