import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralAction, ReferralId } from '../referral-route.decorator.js';
import { ReferralDetailsDto } from '../form/referral-form.dto.js';
import { ReferralCooperationDto } from '../identification/identification.dto.js';
import {
  ReferralAgeDto,
  ReferralAsylumDto,
  ReferralCapacityDto,
  ReferralConferenceDto,
  ReferralConsentDto,
  ReferralGuardianDto,
  ReferralPermitDto,
  ReferralWhereaboutsDto,
  UrgentHelpDto,
  UrgentNeedDto,
} from './welfare.dto.js';
import { ReferralWelfare } from './welfare.service.js';

@Controller('api/referrals/:referralId')
export class ReferralWelfareController {
  constructor(private readonly welfare: ReferralWelfare) {}

  @ReferralAction('consents', 'referral.consent', { summary: 'Records that a consent was given or withdrawn' })
  consent(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralConsentDto): Promise<ReferralAnswer> {
    return this.welfare.consent(caller, referralId, dto);
  }

  @ReferralAction('details', 'referral.record', { summary: 'Corrects or completes the form. Each field sent replaces the earlier value' })
  details(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralDetailsDto): Promise<ReferralAnswer> {
    return this.welfare.details(caller, referralId, dto);
  }

  @ReferralAction('age', 'referral.record', { summary: 'Records that the person is an adult or a child, or that the age is in doubt' })
  age(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralAgeDto): Promise<ReferralAnswer> {
    return this.welfare.age(caller, referralId, dto);
  }

  @ReferralAction('capacity', 'referral.record', { summary: 'Records an assessment of the person’s ability to decide' })
  capacity(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralCapacityDto): Promise<ReferralAnswer> {
    return this.welfare.capacity(caller, referralId, dto);
  }

  @ReferralAction('guardian', 'referral.record', { summary: 'Records the appointment of a guardian' })
  guardian(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralGuardianDto): Promise<ReferralAnswer> {
    return this.welfare.guardian(caller, referralId, dto);
  }

  @ReferralAction('asylum', 'referral.record', { summary: 'Records the state of an asylum claim' })
  asylum(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralAsylumDto): Promise<ReferralAnswer> {
    return this.welfare.asylum(caller, referralId, dto);
  }

  @ReferralAction('permits', 'referral.record', { summary: 'Records an event concerning a residence permit' })
  permit(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: ReferralPermitDto): Promise<ReferralAnswer> {
    return this.welfare.permit(caller, referralId, dto);
  }

  @ReferralAction('cooperation', 'referral.record', { summary: 'Records whether the person has given a statement to investigators' })
  cooperation(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralCooperationDto,
  ): Promise<ReferralAnswer> {
    return this.welfare.cooperation(caller, referralId, dto);
  }

  @ReferralAction('conferences', 'referral.record', { summary: 'Records a case conference' })
  conference(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralConferenceDto,
  ): Promise<ReferralAnswer> {
    return this.welfare.conference(caller, referralId, dto);
  }

  @ReferralAction('urgent-needs', 'referral.record', {
    summary: 'Reports urgent needs and raises their alert, even if they were met before',
  })
  urgentNeed(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: UrgentNeedDto): Promise<ReferralAnswer> {
    return this.welfare.urgentNeed(caller, referralId, dto);
  }

  @ReferralAction('urgent-help', 'referral.record', { summary: 'Records the help given for urgent needs, which ends their mark and alert' })
  urgentHelp(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: UrgentHelpDto): Promise<ReferralAnswer> {
    return this.welfare.urgentHelp(caller, referralId, dto);
  }

  @ReferralAction('whereabouts', 'referral.record', { summary: 'Reports the person missing or found' })
  whereabouts(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Body() dto: ReferralWhereaboutsDto,
  ): Promise<ReferralAnswer> {
    return this.welfare.whereabouts(caller, referralId, dto);
  }
}
