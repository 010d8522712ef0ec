import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import { recordsOf } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { reviewOf } from '../mechanism/mechanism.js';
import { futureInstant, instantBefore, instantOr, problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import { addNotification, answeringFor, checkedAnswer, stepNamed } from './body-answers.service.js';
import { refusalOn } from './challenge.js';
import { refuseInvolved } from './decision.service.js';
import type { ReferralChallengeDto, ReferralChallengeOutcomeDto, ReferralReviewDecisionDto } from './identification.dto.js';
import { identificationOf } from './identification.js';

/** Records reviews of a refusal, and challenges in court. */
@Injectable()
export class ReferralChallenges {
  constructor(private readonly files: ReferralFiles) {}

  lodge(caller: Caller, referralId: string, { type, step, reasons, happenedAt }: ReferralChallengeDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.challenge', ({ file, now, add }) => {
      const at = instantOr(happenedAt, now);
      if (step !== undefined) stepNamed(file, step);
      const inForce = refusalOn(file, identificationOf(file, at).refusals, step);
      const latest = recordsOf(file, 'decision').findLast(
        ({ facts }) => facts.outcome === 'negative' && facts.step === (step ?? facts.step),
      );
      const refusal = inForce?.decision ?? (type === 'court' ? latest : undefined);
      if (refusal === undefined) throw new Problem('not-refused', 409, 'There is no refusal to challenge.');
      refuseFields(
        futureInstant('happenedAt', happenedAt, now),
        instantBefore('happenedAt', happenedAt, refusal.happenedAt, 'the refusal'),
      );
      if (type === 'review' && inForce?.pendingReviews.length !== 0)
        throw new Problem('review-not-open', 409, 'A review is already pending.');
      if (type === 'review' && inForce?.reviewWindow.isOpen !== true)
        throw new Problem('review-not-open', 409, 'The time for a review is over. Go to court, or ask the keeper to reopen on new facts.');
      add('challenge', { type, decisionId: refusal.recordId }, { reasons }, at);
    });
  }

  decideReview(caller: Caller, referralId: string, dto: ReferralReviewDecisionDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', async (act) => {
      const { file, now, add } = act;
      const review = identificationOf(file, now).pendingChallenges.find(
        ({ recordId, facts }) => facts.type === 'review' && recordId === (dto.challengeId ?? recordId),
      );
      if (review === undefined) throw new Problem('review-not-open', 409, 'No review is pending.');
      const answering = answeringFor(file.mechanism, [reviewOf(file.mechanism.description).by], undefined, caller.organisation);
      const refusals = recordsOf(file, 'decision').filter(({ recordId }) => recordId === review.facts.decisionId);
      await refuseInvolved(act, caller, refusals.map(({ recordedBy }) => recordedBy)); // prettier-ignore
      const { outcome, notifiedOn } = dto;
      const since = { happenedAt: review.happenedAt, what: 'the request for review' };
      const { facts, content, at } = checkedAnswer(act, answering, dto, { isFavourable: outcome === 'allowed', since });
      const recordId = add('challenge-outcome', { ...facts, challengeId: review.recordId, outcome }, content, at);
      addNotification(act, recordId, notifiedOn);
    });
  }

  /** Records a court's judgment, or the withdrawal of any challenge. */
  recordOutcome(caller: Caller, referralId: string, dto: ReferralChallengeOutcomeDto): Promise<ReferralAnswer> {
    const { challengeId, outcome, reasons, document, happenedAt } = dto;
    const isWithdrawn = outcome === 'withdrawn';
    return this.files.act(caller, referralId, 'referral.record', ({ file, now, roles, add }) => {
      const challenge = identificationOf(file, now).pendingChallenges.find(({ recordId }) => recordId === challengeId);
      refuseFields(
        problemIf(challenge === undefined, 'challengeId', 'is-in', 'must be a pending challenge of this referral'),
        problemIf(
          challenge?.facts.type === 'review' && !isWithdrawn,
          'outcome',
          'is-in',
          'must be withdrawn: the review body decides a review',
        ),
        problemIf(!isWithdrawn && document === undefined, 'document', 'is-defined', 'must name the judgment'),
        futureInstant('happenedAt', happenedAt, now),
        instantBefore('happenedAt', happenedAt, challenge?.happenedAt ?? file.referredAt, 'the challenge'),
      );
      if (isWithdrawn && roles.includes('identifier'))
        throw new Problem('forbidden', 403, 'Only the person’s counsellor, representative or guardian may withdraw a challenge.');
      add('challenge-outcome', { challengeId, outcome }, { reasons, document }, instantOr(happenedAt, now));
    });
  }
}
