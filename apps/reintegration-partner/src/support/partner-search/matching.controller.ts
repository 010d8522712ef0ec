import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { BarredPartnerService } from './barred-partner.service.js';
import { FormerLeadService } from './former-lead.service.js';
import { BarredPartnerDto, BarredView, FormerLeadDto, MatchingView } from './matching.dto.js';
import { MatchingService } from './matching.service.js';

@Controller('api/support-requests')
export class MatchingController {
  constructor(
    private readonly matching: MatchingService,
    private readonly barring: BarredPartnerService,
    private readonly formerLeads: FormerLeadService,
  ) {}

  /** Explains which partners were asked and which were not: hard criteria first, then the published order. */
  @Read(':id/matching', { right: 'support-request.explain', answer: MatchingView })
  explain(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<MatchingView> {
    return this.matching.explain(caller, id);
  }

  /** Bars a partner from all revisions of this case. Its confirmations end, and it is not told why. */
  @Action(':id/bar', { right: 'support-request.bar', status: 200, answer: BarredView })
  bar(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: BarredPartnerDto): Promise<BarredView> {
    return this.barring.bar(caller, id, dto.partnerId.toLowerCase());
  }

  /** Ends the access that a former lead partner keeps after departure. No partner visits the person until another leads. */
  @Action(':id/former-lead/end', { right: 'support-request.bar', status: 200, answer: FormerLeadDto })
  endAccess(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: FormerLeadDto): Promise<FormerLeadDto> {
    return this.formerLeads.endAccess(caller, id, dto.partnerId.toLowerCase());
  }

  /** Lets a senior officer end a mistaken bar, so that the partner may be asked again. */
  @Action(':id/bar/end', { right: 'support-request.admit', status: 200, answer: BarredView })
  admit(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: BarredPartnerDto): Promise<BarredView> {
    return this.barring.admit(caller, id, dto.partnerId.toLowerCase());
  }
}
