import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidPipe } from '@safeguard/platform';
import { FollowUpPage, FollowUpReportDto, FollowUpReportView } from './follow-up.dto.js';
import { FollowUpService } from './follow-up.service.js';

@Controller('api/follow-ups')
export class FollowUpController {
  constructor(private readonly followUps: FollowUpService) {}

  /** Lists the visits and calls that the caller's organisation has to make, by due date. */
  @Get()
  @Allows('follow-up.record')
  @ApiOkResponse({ type: FollowUpPage })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<FollowUpPage> {
    return this.followUps.list(caller, page);
  }

  /** Records how the person is doing. Any safety but `safe`, or signs of re-trafficking, raise an alert at once. */
  @Post(':id/report')
  @Allows('follow-up.record')
  @Idempotent()
  @ApiCreatedResponse({ type: FollowUpReportView })
  @ApiProblems('not-found', 'already-reported', 'not-yet-due', 'monitoring-stopped')
  report(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: FollowUpReportDto): Promise<FollowUpReportView> {
    return this.followUps.report(caller, id, dto);
  }
}
