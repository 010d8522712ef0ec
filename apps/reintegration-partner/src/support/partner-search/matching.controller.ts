import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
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
  @Get(':id/matching')
  @Allows('support-request.explain')
  @ApiOkResponse({ type: MatchingView })
  @ApiProblems('not-found')
  explain(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<MatchingView> {
    return this.matching.explain(caller, id);
  }

  /** Bars a partner from all revisions of this case. Its confirmations end, and it is not told why. */
  @Post(':id/bar')
  @HttpCode(200)
  @Allows('support-request.bar')
  @Idempotent()
  @ApiOkResponse({ type: BarredView })
  @ApiProblems('not-found', 'invalid-fields')
  bar(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: BarredPartnerDto): Promise<BarredView> {
    return this.barring.bar(caller, id, dto.partnerId.toLowerCase());
  }

  /** Ends the access that a former lead partner keeps after departure. No partner visits the person until another leads. */
  @Post(':id/former-lead/end')
  @HttpCode(200)
  @Allows('support-request.bar')
  @Idempotent()
  @ApiOkResponse({ type: FormerLeadDto })
  @ApiProblems('not-found', 'invalid-fields')
  endAccess(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: FormerLeadDto): Promise<FormerLeadDto> {
    return this.formerLeads.endAccess(caller, id, dto.partnerId.toLowerCase());
  }

  /** Lets a senior officer end a mistaken bar, so that the partner may be asked again. */
  @Post(':id/bar/end')
  @HttpCode(200)
  @Allows('support-request.admit')
  @Idempotent()
  @ApiOkResponse({ type: BarredView })
  @ApiProblems('not-found', 'invalid-fields')
  admit(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: BarredPartnerDto): Promise<BarredView> {
    return this.barring.admit(caller, id, dto.partnerId.toLowerCase());
  }
}
