import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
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

const OffenceId = (): ParameterDecorator => UuidParam('offenceId');
const ClaimId = (): ParameterDecorator => UuidParam('claimId');

type Answer = Promise<ReferralAnswer>;

@Controller('api/referrals/:referralId')
export class JusticeController {
  constructor(
    private readonly views: JusticeViewService,
    private readonly justice: JusticeService,
    private readonly claims: ClaimService,
  ) {}

  /** Shows legal aid, proceedings, witness protection, offences and claims. An identifier sees neither offences nor claims. */
  @Read('justice', { right: 'referral.read-legal', answer: JusticeView, problems: ['identity-unreadable'] })
  read(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<JusticeView> {
    return this.views.read(caller, referralId);
  }

  /** Records that legal aid was requested, granted or refused. */
  @ReferralAction('legal-aid', { right: JUSTICE })
  legalAid(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: LegalAidDto): Answer {
    return this.justice.legalAid(caller, referralId, dto);
  }

  /** Records legal advice that the person received. */
  @ReferralAction('legal-advice', { right: JUSTICE })
  legalAdvice(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: LegalAdviceDto): Answer {
    return this.justice.legalAdvice(caller, referralId, dto);
  }

  /** Records the stage of the criminal case against the traffickers. It replaces the previous entry. */
  @ReferralAction('proceedings', { right: JUSTICE })
  proceedings(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ProceedingsDto): Answer {
    return this.justice.proceedings(caller, referralId, dto);
  }

  /** Records whether the person needs or has witness protection. It replaces the previous entry. */
  @ReferralAction('witness-protection', { right: JUSTICE })
  witnessProtection(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: WitnessProtectionDto): Answer {
    return this.justice.witnessProtection(caller, referralId, dto);
  }

  /** Records an offence of which the person is accused. The answer’s `recordId` is the `offenceId`. */
  @ReferralAction('offences', { right: JUSTICE })
  offence(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: OffenceDto): Answer {
    return this.justice.offence(caller, referralId, dto);
  }

  /** Records what became of a charge or penalty. */
  @ReferralAction('offences/:offenceId/status', { right: JUSTICE })
  offenceStatus(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @OffenceId() offenceId: string,
    @Body() dto: OffenceStatusDto,
  ): Answer {
    return this.justice.offenceStatus(caller, referralId, offenceId, dto);
  }

  /** Records a review of an offence under the non-punishment principle. */
  @ReferralAction('offences/:offenceId/reviews', { right: JUSTICE })
  review(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @OffenceId() offenceId: string,
    @Body() dto: NonPunishmentReviewDto,
  ): Answer {
    return this.justice.review(caller, referralId, offenceId, dto);
  }

  /** Adds a compensation claim in the state `considered`. The answer’s `recordId` is the `claimId`. */
  @ReferralAction('claims', { right: JUSTICE })
  claim(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ClaimDto): Answer {
    return this.claims.add(caller, referralId, dto);
  }

  /** Changes a claim’s limitation date or the amount claimed. */
  @ReferralAction('claims/:claimId/details', { right: JUSTICE, problems: CLAIM_PROBLEMS })
  claimDetails(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimDetailsDto,
  ): Answer {
    return this.claims.amend(caller, referralId, claimId, dto);
  }

  /** Moves a claim to its next state. Only the representative may end it without full payment. */
  @ReferralAction('claims/:claimId/state', { right: JUSTICE, problems: CLAIM_PROBLEMS })
  claimState(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimStateDto,
  ): Answer {
    return this.claims.move(caller, referralId, claimId, dto);
  }

  /** Records the arrangements that let a claim continue after the person has left. */
  @ReferralAction('claims/:claimId/abroad', { right: JUSTICE, problems: CLAIM_PROBLEMS })
  claimAbroad(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimAbroadDto,
  ): Answer {
    return this.claims.arrangeAbroad(caller, referralId, claimId, dto);
  }

  /** Confirms or corrects the unit of a claim’s unchecked amounts. */
  @ReferralAction('claims/:claimId/check', { right: JUSTICE, problems: CLAIM_PROBLEMS })
  claimCheck(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimCheckDto,
  ): Answer {
    return this.claims.checkAmounts(caller, referralId, claimId, dto);
  }

  /** Records a payment towards an award. The claim becomes `paid` when payments reach it. */
  @ReferralAction('claims/:claimId/payments', { right: JUSTICE, problems: CLAIM_PROBLEMS })
  payment(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @ClaimId() claimId: string,
    @Body() dto: ClaimPaymentDto,
  ): Answer {
    return this.claims.pay(caller, referralId, claimId, dto);
  }
}
