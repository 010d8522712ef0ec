import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { BarredPartnerService } from './barred-partner.service.js';
import { BarredPartnerDto, BarredView, MatchingView } from './matching.dto.js';
import { MatchingService } from './matching.service.js';

@ApiTags('support requests')
@Controller('api/support-requests')
export class MatchingController {
  constructor(
    private readonly matching: MatchingService,
    private readonly barring: BarredPartnerService,
  ) {}

  /** Who was asked and who was not, each with the reasons: hard criteria first, then the published order. */
  @Get(':id/matching')
  @Allows('support-request.explain')
  @ApiOkResponse({ type: MatchingView })
  @ApiProblems('not-found')
  explain(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<MatchingView> {
    return this.matching.explain(caller, id);
  }

  /** Keeps a partner from this case, for every revision: what it promised ends, and it is not told why. */
  @Post(':id/bar')
  @HttpCode(200)
  @Allows('support-request.bar')
  @Idempotent()
  @ApiOkResponse({ type: BarredView })
  @ApiProblems('not-found', 'invalid-fields')
  bar(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: BarredPartnerDto): Promise<BarredView> {
    return this.barring.bar(caller, id, dto.partnerId.toLowerCase());
  }

  /** A senior officer lets a partner that was kept from the case by mistake be asked again. */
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
