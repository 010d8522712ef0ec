import { Injectable } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { readToken, signToken } from '@safeguard/pages';
import type { Signer } from '@safeguard/pages';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { answeringFor, rejectIfBlocked, stepNamed } from '../identification/body-answers.service.js';
import { refuseInvolved } from '../identification/decision.service.js';
import { decisionBlocker, opinionBlocker } from '../identification/step-blocker.js';
import { problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import type { ReferralAnswerLinkDto } from './answer-link.dto.js';

const VALID_DAYS = 30;

export interface AnswerLink {
  readonly referralId: string;
  readonly linkId: string;
}

/** Creates signed links through which a body without accounts gives one decision or opinion. The links are not stored. */
@Injectable()
export class AnswerLinks {
  private readonly signer: Signer = (text) => [this.vault.keyedDigests('referral-links')(text)];

  constructor(
    private readonly files: ReferralFiles,
    private readonly vault: IdentityVault,
  ) {}

  create(caller: Caller, referralId: string, { step, body, asks, subject }: ReferralAnswerLinkDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', async (act) => {
      const { file, now } = act;
      const state = stepNamed(file, step);
      const isDecision = asks === 'decision';
      refuseFields(
        problemIf(file.mechanism.organisations.has(body), 'body', 'has-accounts', 'has accounts: invite its identifier instead'),
      );
      answeringFor(file.mechanism, isDecision ? state.step.by : (state.step.consults ?? []), body, caller.organisation);
      // Applies separation of duties, because the user who creates the link could also use it to decide.
      if (isDecision) await refuseInvolved(act, caller);
      rejectIfBlocked(isDecision ? decisionBlocker(state, body, 'negative', now) : opinionBlocker(state, body));
      act.add('answer-link', { step, body, asks, validUntil: addDaysTo(now, VALID_DAYS).toISOString() }, { subject });
    });
  }

  pathOf({ referralId, linkId }: AnswerLink): string {
    return `/api/referral-links/${signToken([referralId, linkId], this.signer)}`;
  }

  /** Returns undefined for any token that was not signed here. */
  read(token: string): AnswerLink | undefined {
    const [referralId, linkId] = readToken(token, this.signer) ?? [];
    return referralId === undefined || linkId === undefined ? undefined : { referralId, linkId };
  }
}
