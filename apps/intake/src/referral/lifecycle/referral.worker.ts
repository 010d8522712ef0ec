import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { atMostEvery, DueTasks } from '@safeguard/platform';
import { ReferralDrafts } from '../form/referral-drafts.service.js';
import { ReferralBackground } from './background.service.js';

const EVERY_MS = 2_000;

/** It also runs without a mechanism, because files may remain from one that was configured earlier. */
@Injectable()
export class ReferralWorker extends DueTasks {
  constructor(background: ReferralBackground, drafts: ReferralDrafts) {
    super(EVERY_MS, [
      { name: 'referral deadlines', run: (portions) => background.deriveDue(portions) },
      { name: 'referral erasure', run: (portions) => background.eraseDue(portions) },
      { name: 'idle referral drafts', run: atMostEvery(HOUR_MS, () => drafts.eraseIdle()) },
    ]);
  }
}
