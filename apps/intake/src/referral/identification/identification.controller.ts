import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralAction, ReferralId } from '../referral-route.decorator.js';
import { ReferralReasonsDto } from '../fields.dto.js';
import { ReferralChallenges } from './challenge.service.js';
import { ReferralDateCorrections } from './date-correction.service.js';
import { ReferralDecisions } from './decision.service.js';
import {
  ReferralChallengeDto,
  ReferralChallengeOutcomeDto,
  ReferralDateConfirmationDto,
  ReferralDateCorrectionDto,
  ReferralDecisionDto,
  ReferralDisqualificationDto,
  ReferralNotificationDto,
  ReferralOpinionDto,
  ReferralReflectionDto,
  ReferralReopeningDto,
  ReferralReviewDecisionDto,
} from './identification.dto.js';

@Controller('api/referrals/:referralId')
export class ReferralIdentificationController {
  constructor(
    private readonly corrections: ReferralDateCorrections,
    private readonly decisions: ReferralDecisions,
    private readonly challenges: ReferralChallenges,
  ) {}

  @ReferralAction('decisions', 'referral.decide', {
    summary: 'Records a reasoned decision on a step',
    problems: ['not-your-body', 'separation-of-duties', 'step-not-open'],
  })
  decide(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralDecisionDto): Promise<ReferralAnswer> {
    return this.decisions.decide(caller, referralId, dto);
  }

  @ReferralAction('opinions', 'referral.decide', {
    summary: 'Records the opinion of a consulted body',
    problems: ['not-your-body', 'step-not-open'],
  })
  giveOpinion(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralOpinionDto): Promise<ReferralAnswer> {
    return this.decisions.giveOpinion(caller, referralId, dto);
  }

  @ReferralAction('notifications', 'referral.record', { summary: 'Records when the person was notified of a decision' })
  notify(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralNotificationDto): Promise<ReferralAnswer> {
    return this.decisions.notify(caller, referralId, dto);
  }

  @ReferralAction('reopenings', 'referral.decide', { summary: 'Reopens a refusal on new facts', problems: ['not-refused'] })
  reopen(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralReopeningDto): Promise<ReferralAnswer> {
    return this.decisions.reopen(caller, referralId, dto);
  }

  @ReferralAction('date-corrections', 'referral.decide', {
    summary: 'Corrects the referral’s date, or an extension of the reflection period. It counts once another identifier confirms it',
  })
  correctDate(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralDateCorrectionDto,
  ): Promise<ReferralAnswer> {
    return this.corrections.correct(caller, referralId, dto);
  }

  @ReferralAction('date-confirmations', 'referral.decide', {
    summary: 'Confirms dates that somebody else entered later. A protective period that they end stays open until then',
    problems: ['dates-not-open', 'separation-of-duties'],
  })
  confirmDates(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralDateConfirmationDto,
  ): Promise<ReferralAnswer> {
    return this.decisions.confirmDates(caller, referralId, dto);
  }

  @ReferralAction('reflection', 'referral.decide', { summary: 'Grants or extends the reflection period' })
  extendReflection(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralReflectionDto,
  ): Promise<ReferralAnswer> {
    return this.decisions.extendReflection(caller, referralId, dto);
  }

  @ReferralAction('reflection-waivers', 'referral.consent', {
    summary: 'Records that an adult waives the reflection period after counselling',
    problems: ['not-waivable'],
  })
  waiveReflection(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() { reasons }: ReferralReasonsDto,
  ): Promise<ReferralAnswer> {
    return this.decisions.waiveReflection(caller, referralId, reasons);
  }

  @ReferralAction('undertakings', 'referral.decide', { summary: 'Undertakes to complete the identification even if the person leaves' })
  undertake(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() { reasons }: ReferralReasonsDto,
  ): Promise<ReferralAnswer> {
    return this.decisions.undertake(caller, referralId, reasons);
  }

  @ReferralAction('disqualifications', 'referral.decide', {
    summary: 'Records a disqualification from protection under national law. It ends no safeguard',
    problems: ['not-your-body', 'separation-of-duties', 'step-not-open'],
  })
  disqualify(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralDisqualificationDto,
  ): Promise<ReferralAnswer> {
    return this.decisions.disqualify(caller, referralId, dto);
  }

  @ReferralAction('challenges', 'referral.challenge', {
    summary: 'Asks for a review of a refusal, or records a challenge in court',
    problems: ['not-refused', 'review-not-open'],
  })
  challenge(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralChallengeDto): Promise<ReferralAnswer> {
    return this.challenges.lodge(caller, referralId, dto);
  }

  @ReferralAction('review-decisions', 'referral.decide', {
    summary: 'Decides the pending review',
    problems: ['review-not-open', 'not-your-body', 'separation-of-duties'],
  })
  decideReview(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralReviewDecisionDto,
  ): Promise<ReferralAnswer> {
    return this.challenges.decideReview(caller, referralId, dto);
  }

  @ReferralAction('challenge-outcomes', 'referral.record', { summary: 'Records a judgment, or the withdrawal of a challenge' })
  recordOutcome(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralChallengeOutcomeDto,
  ): Promise<ReferralAnswer> {
    return this.challenges.recordOutcome(caller, referralId, dto);
  }
}
