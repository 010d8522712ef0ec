import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { ReferralAction, ReferralId } from '../referral-route.decorator.js';
import { OutgoingPackages } from './outgoing-packages.service.js';
import {
  PackageConsentDto,
  PackageDeliveryDto,
  PackageDeliveryView,
  PackageDto,
  PackageListView,
  PackageOutcomeDto,
} from './package.dto.js';

@Controller('api/referrals/:referralId')
export class PackageController {
  constructor(private readonly packages: OutgoingPackages) {}

  /** Lists the packages sent abroad, the registered recipients and the package that opened the referral. */
  @Read('packages', { right: 'referral.read', answer: PackageListView, problems: ['identity-unreadable'] })
  list(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<PackageListView> {
    return this.packages.list(caller, referralId);
  }

  /** Records consent to a foreign recipient (CN-10) with the parts that the person chose. */
  @ReferralAction('package-consents', { right: 'referral.consent-to-send', problems: ['recipient-unknown'] })
  consent(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: PackageConsentDto): Promise<ReferralAnswer> {
    return this.packages.consent(caller, referralId, dto);
  }

  /** Creates a package of referral data for a recipient abroad. The response's `recordId` identifies the package. */
  @ReferralAction('packages', {
    right: 'referral.send',
    problems: ['contacts-differ', 'recipient-unknown', 'sending-barred', 'package-state'],
  })
  create(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: PackageDto): Promise<ReferralAnswer> {
    return this.packages.create(caller, referralId, dto);
  }

  /** Signs, encrypts and delivers a package, or its revocation. */
  @ReferralAction('packages/:packageId/deliveries', {
    right: 'referral.send',
    problems: ['recipient-unknown', 'sending-barred', 'package-state', 'package-not-delivered'],
    answer: PackageDeliveryView,
  })
  deliver(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @UuidParam('packageId') packageId: string,
    @Body() { channel }: PackageDeliveryDto,
  ): Promise<ReferralAnswer> {
    return this.packages.deliver(caller, referralId, packageId, channel);
  }

  /** Revokes a package, or records an answer that came another way. */
  @ReferralAction('packages/:packageId/outcome', { right: 'referral.send', problems: ['package-state'] })
  recordOutcome(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @UuidParam('packageId') packageId: string,
    @Body() dto: PackageOutcomeDto,
  ): Promise<ReferralAnswer> {
    return this.packages.recordOutcome(caller, referralId, packageId, dto);
  }
}
