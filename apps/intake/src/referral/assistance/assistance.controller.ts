import { Body, Controller, Get, Param } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReferralReasonsDto } from '../fields.dto.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralAction, ReferralId } from '../referral-route.decorator.js';
import { AssistanceListView, AssistanceRequestDto, AssistedPersonView } from './assistance.dto.js';
import { ReferralAssistance } from './assistance.service.js';
import { EmergencyBedDto } from './emergency-bed.dto.js';

@Controller('api')
export class AssistanceController {
  constructor(private readonly assistance: ReferralAssistance) {}

  /** Lists the requests for assistance in the host country, with the partners that confirmed them. */
  @Get('referrals/:referralId/assistance')
  @Allows('referral.read')
  @ApiOkResponse({ type: AssistanceListView })
  @ApiProblems('not-found')
  list(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<AssistanceListView> {
    return this.assistance.list(caller, referralId);
  }

  @ReferralAction('referrals/:referralId/assistance', 'referral.assist', { summary: 'Asks partners in the host country for services' })
  request(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: AssistanceRequestDto): Promise<ReferralAnswer> {
    return this.assistance.request(caller, referralId, dto);
  }

  @ReferralAction('referrals/:referralId/assistance/:assistanceId/end', 'referral.assist', {
    summary: 'Ends a request before its last day and releases its places',
  })
  end(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Param('assistanceId', UuidPipe) assistanceId: string,
    @Body() { reasons }: ReferralReasonsDto,
  ): Promise<ReferralAnswer> {
    return this.assistance.end(caller, referralId, assistanceId, reasons);
  }

  @ReferralAction('referrals/:referralId/emergency-bed', 'referral.request-bed', {
    summary: 'Asks partners for a bed for seven days from today. If one is already requested, `recordId` is null',
  })
  requestBed(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: EmergencyBedDto): Promise<ReferralAnswer> {
    return this.assistance.requestBed(caller, referralId, dto);
  }

  @ReferralAction('referrals/:referralId/emergency-bed/end', 'referral.request-bed', { summary: 'Releases the emergency bed' })
  endBed(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralReasonsDto): Promise<ReferralAnswer> {
    return this.assistance.endBed(caller, referralId, dto.reasons);
  }

  /**
   * Returns the person's name and contact details to a partner that has confirmed support. `assistanceId` is the `caseRef` of the partner's
   * support request.
   */
  @Get('assistance/:assistanceId/contact')
  @Allows('referral.read-contact')
  @ApiOkResponse({ type: AssistedPersonView })
  @ApiProblems('not-found', 'consent-missing', 'identity-unreadable')
  contact(@CurrentCaller() caller: Caller, @Param('assistanceId', UuidPipe) assistanceId: string): Promise<AssistedPersonView> {
    return this.assistance.contact(caller, assistanceId);
  }
}
