import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { FollowUpPage, FollowUpReportDto, FollowUpReportView } from './follow-up.dto.js';
import { FollowUpService } from './follow-up.service.js';

@Controller('api/follow-ups')
export class FollowUpController {
  constructor(private readonly followUps: FollowUpService) {}

  /** Lists the visits and calls that the caller's organisation has to make, by due date. */
  @Read('', { right: 'follow-up.record', answer: FollowUpPage, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<FollowUpPage> {
    return this.followUps.list(caller, page);
  }

  /** Records how the person is doing. Any safety but `safe`, or signs of re-trafficking, raise an alert at once. */
  @Action(':id/report', {
    right: 'follow-up.record',
    answer: FollowUpReportView,
    problems: ['already-reported', 'not-yet-due', 'monitoring-stopped'],
  })
  report(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: FollowUpReportDto): Promise<FollowUpReportView> {
    return this.followUps.report(caller, id, dto);
  }
}
