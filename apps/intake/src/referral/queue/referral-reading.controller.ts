import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { ReferralId } from '../referral-route.decorator.js';
import { ReferralReader } from './referral-reading.service.js';
import { ReferralListView, ReferralQueueQuery, ReferralSearchDto, ReferralView } from './referral-view.dto.js';

@Controller('api/referrals')
export class ReferralReadingController {
  constructor(private readonly reader: ReferralReader) {}

  /** Lists the referrals that you may open: urgent needs first, then by deadline. */
  @Get()
  @Allows('referral.read')
  @ApiOkResponse({ type: ReferralListView })
  @ApiProblems('bad-cursor')
  queue(@CurrentCaller() caller: Caller, @Query() query: ReferralQueueQuery): Promise<ReferralListView> {
    return this.reader.queue(caller, query);
  }

  /** Finds referrals by name or number. It is a POST so that names stay out of addresses and logs. */
  @Post('search')
  @Allows('referral.search')
  @HttpCode(200)
  @ApiOkResponse({ type: ReferralListView })
  @ApiProblems('invalid-fields')
  search(@CurrentCaller() caller: Caller, @Body() { text }: ReferralSearchDto): Promise<ReferralListView> {
    return this.reader.search(caller, text);
  }

  /** Shows the parts of a referral that your role may read, and logs the access. */
  @Get(':referralId')
  @Allows('referral.read')
  @ApiOkResponse({ type: ReferralView })
  @ApiProblems('not-found', 'identity-unreadable')
  view(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<ReferralView> {
    return this.reader.view(caller, referralId);
  }
}
