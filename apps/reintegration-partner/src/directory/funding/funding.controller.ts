import { Body, Controller, Get, HttpCode, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { FundingTermsDto, FundingTermsList } from './funding.dto.js';
import { FundingService } from './funding.service.js';

@Controller('api/funding-terms')
export class FundingController {
  constructor(private readonly funding: FundingService) {}

  /** What the caller's authority pays partners for one case. */
  @Get()
  @Allows('support-request.settle')
  @ApiOkResponse({ type: FundingTermsList })
  list(@CurrentCaller() caller: Caller): Promise<FundingTermsList> {
    return this.funding.list(caller);
  }

  /** Sets the terms for the future offers of the caller's authority. Existing offers keep their terms. */
  @Post()
  @HttpCode(200)
  @Allows('funding.write')
  @Idempotent()
  @ApiOkResponse({ type: FundingTermsDto })
  set(@CurrentCaller() caller: Caller, @Body() dto: FundingTermsDto): Promise<FundingTermsDto> {
    return this.funding.set(caller, dto);
  }
}
