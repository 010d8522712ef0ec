import { timingSafeEqual } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { answeringFor, refuseObstacle, stepNamed } from '../identification/body-answers.service.js';
import { refuseInvolved } from '../identification/decision.service.js';
import { decisionObstacle, opinionObstacle } from '../identification/step-obstacle.js';
import { problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import type { ReferralAnswerLinkDto } from './answer-link.dto.js';

const VALID_DAYS = 30;
const TOKEN = /^([0-9a-f-]{36})\.([0-9a-f-]{36})\.([0-9a-f]{64})$/;

export interface AnswerLink {
  readonly referralId: string;
  readonly linkId: string;
}

/** Signed links by which a body without accounts gives one decision or opinion. The database holds no link. */
@Injectable()
export class AnswerLinks {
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
      // Whoever holds the link could answer it.
      if (isDecision) await refuseInvolved(act, caller);
      refuseObstacle(isDecision ? decisionObstacle(state, body, 'negative', now) : opinionObstacle(state, body));
      act.add('answer-link', { step, body, asks, validUntil: addDaysTo(now, VALID_DAYS).toISOString() }, { subject });
    });
  }

  pathOf(link: AnswerLink): string {
    return `/api/referral-links/${link.referralId}.${link.linkId}.${this.signatureOf(link)}`;
  }

  /** undefined for any text that was not signed here. */
  read(token: string): AnswerLink | undefined {
    const [, referralId = '', linkId = '', signature] = TOKEN.exec(token) ?? [];
    const link = { referralId, linkId };
    return signature !== undefined && timingSafeEqual(Buffer.from(signature), Buffer.from(this.signatureOf(link))) ? link : undefined;
  }

  private signatureOf({ referralId, linkId }: AnswerLink): string {
    return this.vault.keyedDigests('referral-links')(`${referralId}.${linkId}`);
  }
}
