import { Body, Controller, Get, Param } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralAction, ReferralId } from '../referral-route.decorator.js';
import { ClaimService } from './claim.service.js';
import { JusticeView } from './justice-view.dto.js';
import { JusticeViewService } from './justice-view.service.js';
import {
  ClaimAbroadDto,
  ClaimCheckDto,
  ClaimDetailsDto,
  ClaimDto,
  ClaimPaymentDto,
  ClaimStateDto,
  LegalAdviceDto,
  LegalAidDto,
  NonPunishmentReviewDto,
  OffenceDto,
  OffenceStatusDto,
  ProceedingsDto,
  WitnessProtectionDto,
} from './justice.dto.js';
import { JusticeService } from './justice.service.js';

const JUSTICE = 'referral.justice';
const CLAIM_PROBLEMS = ['claim-state'];

const OffenceId = (): ParameterDecorator => Param('offenceId', UuidPipe);
const ClaimId = (): ParameterDecorator => Param('claimId', UuidPipe);

type Answer = Promise<ReferralAnswer>;

@Controller('api/referrals/:referralId')
export class JusticeController {
  constructor(
    private readonly views: JusticeViewService,
    private readonly justice: JusticeService,
    private readonly claims: ClaimService,
  ) {}

  /** Shows legal aid, proceedings, witness protection, offences and claims. An identifier sees neither offences nor claims. */
  @Get('justice')
  @Allows('referral.read-legal')
  @ApiOkResponse({ type: JusticeView })
  @ApiProblems('not-found', 'identity-unreadable')
  read(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<JusticeView> {
    return this.views.read(caller, referralId);
  }

  @ReferralAction('legal-aid', JUSTICE, { summary: 'Records that legal aid was requested, granted or refused' })
  legalAid(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: LegalAidDto): Answer {
    return this.justice.legalAid(caller, referralId, dto);
  }

  @ReferralAction('legal-advice', JUSTICE, { summary: 'Records legal advice that the person received' })
  legalAdvice(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: LegalAdviceDto): Answer {
    return this.justice.legalAdvice(caller, referralId, dto);
  }

  @ReferralAction('proceedings', JUSTICE, {
    summary: 'Records how the criminal case against the traffickers stands. It replaces the previous entry',
  })
  proceedings(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ProceedingsDto): Answer {
    return this.justice.proceedings(caller, referralId, dto);
  }

  @ReferralAction('witness-protection', JUSTICE, {
    summary: 'Records whether the person needs or has witness protection. It replaces the previous entry',
  })
  witnessProtection(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: WitnessProtectionDto): Answer {
    return this.justice.witnessProtection(caller, referralId, dto);
  }

  @ReferralAction('offences', JUSTICE, {
    summary: 'Records an offence of which the person is accused. The answer’s `recordId` is the `offenceId`',
  })
  offence(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: OffenceDto): Answer {
    return this.justice.offence(caller, referralId, dto);
  }

  @ReferralAction('offences/:offenceId/status', JUSTICE, { summary: 'Records what became of a charge or penalty' })
  offenceStatus(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @OffenceId() offenceId: string,
    @Body() dto: OffenceStatusDto,
  ): Answer {
    return this.justice.offenceStatus(caller, referralId, offenceId, dto);
  }

  @ReferralAction('offences/:offenceId/reviews', JUSTICE, { summary: 'Records a review of an offence under the non-punishment principle' })
  review(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @OffenceId() offenceId: string,
    @Body() dto: NonPunishmentReviewDto,
  ): Answer {
    return this.justice.review(caller, referralId, offenceId, dto);
  }

  @ReferralAction('claims', JUSTICE, {
    summary: 'Adds a compensation claim in the state `considered`. The answer’s `recordId` is the `claimId`',
  })
  claim(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ClaimDto): Answer {
    return this.claims.add(caller, referralId, dto);
  }

  @ReferralAction('claims/:claimId/details', JUSTICE, {
    summary: 'Changes a claim’s limitation date or the amount claimed',
    problems: CLAIM_PROBLEMS,
  })
  claimDetails(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimDetailsDto,
  ): Answer {
    return this.claims.amend(caller, referralId, claimId, dto);
  }

  @ReferralAction('claims/:claimId/state', JUSTICE, {
    summary: 'Moves a claim to its next state. Only the representative may end it without full payment',
    problems: CLAIM_PROBLEMS,
  })
  claimState(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimStateDto,
  ): Answer {
    return this.claims.move(caller, referralId, claimId, dto);
  }

  @ReferralAction('claims/:claimId/abroad', JUSTICE, {
    summary: 'Records the arrangements that let a claim continue after the person has left',
    problems: CLAIM_PROBLEMS,
  })
  claimAbroad(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimAbroadDto,
  ): Answer {
    return this.claims.arrangeAbroad(caller, referralId, claimId, dto);
  }

  @ReferralAction('claims/:claimId/check', JUSTICE, {
    summary: 'Confirms or corrects the unit of a claim’s unchecked amounts',
    problems: CLAIM_PROBLEMS,
  })
  claimCheck(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimCheckDto,
  ): Answer {
    return this.claims.checkAmounts(caller, referralId, claimId, dto);
  }

  @ReferralAction('claims/:claimId/payments', JUSTICE, {
    summary: 'Records a payment towards an award. The claim becomes `paid` when payments reach it',
    problems: CLAIM_PROBLEMS,
  })
  payment(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimPaymentDto,
  ): Answer {
    return this.claims.pay(caller, referralId, claimId, dto);
  }
}
