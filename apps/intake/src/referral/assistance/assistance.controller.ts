import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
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
  @Read('referrals/:referralId/assistance', { right: 'referral.read', answer: AssistanceListView })
  list(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<AssistanceListView> {
    return this.assistance.list(caller, referralId);
  }

  /** Asks partners in the host country for services. */
  @ReferralAction('referrals/:referralId/assistance', { right: 'referral.assist' })
  request(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: AssistanceRequestDto): Promise<ReferralAnswer> {
    return this.assistance.request(caller, referralId, dto);
  }

  /** Ends a request before its last day and releases its places. */
  @ReferralAction('referrals/:referralId/assistance/:assistanceId/end', { right: 'referral.assist' })
  end(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @UuidParam('assistanceId') assistanceId: string,
    @Body() { reasons }: ReferralReasonsDto,
  ): Promise<ReferralAnswer> {
    return this.assistance.end(caller, referralId, assistanceId, reasons);
  }

  /** Asks partners for a bed for seven days from today. If one is already requested, `recordId` is null. */
  @ReferralAction('referrals/:referralId/emergency-bed', { right: 'referral.request-bed' })
  requestBed(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: EmergencyBedDto): Promise<ReferralAnswer> {
    return this.assistance.requestBed(caller, referralId, dto);
  }

  /** Releases the emergency bed. */
  @ReferralAction('referrals/:referralId/emergency-bed/end', { right: 'referral.request-bed' })
  endBed(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralReasonsDto): Promise<ReferralAnswer> {
    return this.assistance.endBed(caller, referralId, dto.reasons);
  }

  /**
   * Returns the person's name and contact details to a partner that has confirmed support. `assistanceId` is the `caseRef` of the partner's
   * support request.
   */
  @Read('assistance/:assistanceId/contact', {
    right: 'referral.read-contact',
    answer: AssistedPersonView,
    problems: ['consent-missing', 'identity-unreadable'],
  })
  contact(@CurrentCaller() caller: Caller, @UuidParam('assistanceId') assistanceId: string): Promise<AssistedPersonView> {
    return this.assistance.contact(caller, assistanceId);
  }
}
