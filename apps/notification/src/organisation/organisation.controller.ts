import { Body, Controller, Get, HttpCode, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems } from '@safeguard/platform';
import { ArrangeCalendarDto, CalendarDto, DutyDto, DutyList, NameDutyDto, ReachList } from './organisation.dto.js';
import { OrganisationService } from './organisation.service.js';

@Controller('api/subscriptions')
export class OrganisationController {
  constructor(private readonly organisations: OrganisationService) {}

  /** Lists the duty contacts of the caller's organisation by role, in calling order. */
  @Get('duty')
  @Allows('subscription.manage')
  @ApiOkResponse({ type: DutyList })
  duty(@CurrentCaller() caller: Caller): Promise<DutyList> {
    return this.organisations.duty(caller);
  }

  /**
   * Replaces one role's duty contacts. The first is notified of urgent alerts at once, and the next each time an alert is not acknowledged
   * in time.
   */
  @Post('duty')
  @HttpCode(200)
  @Allows('duty.name')
  @Idempotent()
  @ApiOkResponse({ type: DutyDto })
  @ApiProblems('forbidden', 'revision-changed')
  name(@CurrentCaller() caller: Caller, @Body() dto: NameDutyDto): Promise<DutyDto> {
    return this.organisations.name(caller, dto);
  }

  /** Counts each organisation's people, subscribers and duty contacts. Shows no names or addresses. */
  @Get('reach')
  @Allows('health.read')
  @ApiOkResponse({ type: ReachList })
  reach(): Promise<ReachList> {
    return this.organisations.reach();
  }

  /** Returns the working days of the caller's organisation, in which acknowledgement deadlines are counted. */
  @Get('working-days')
  @Allows('subscription.manage')
  @ApiOkResponse({ type: CalendarDto })
  calendar(@CurrentCaller() caller: Caller): Promise<CalendarDto> {
    return this.organisations.calendar(caller);
  }

  @Post('working-days')
  @HttpCode(200)
  @Allows('calendar.arrange')
  @Idempotent()
  @ApiOkResponse({ type: CalendarDto })
  @ApiProblems('forbidden', 'revision-changed')
  arrange(@CurrentCaller() caller: Caller, @Body() dto: ArrangeCalendarDto): Promise<CalendarDto> {
    return this.organisations.arrange(caller, dto);
  }
}
