import { Controller, Delete, Get, Header, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiNoContentResponse, ApiOkResponse, ApiProduces, ApiProperty } from '@nestjs/swagger';
import { Allows, CurrentCaller, Public } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems } from '@safeguard/platform';
import { CalendarFeedService } from './calendar-feed.service.js';

export class CalendarFeedView {
  /** The URL for calendar programs. Anyone who has it can read the deadlines. It is shown only once. */
  @ApiProperty({ format: 'uri' }) url!: string;
}

@Controller('api')
export class CalendarFeedController {
  constructor(private readonly feeds: CalendarFeedService) {}

  /** Creates a new URL for the caller's deadlines and revokes the previous one. */
  @Post('subscriptions/calendar')
  @Allows('subscription.manage')
  @Idempotent()
  @ApiCreatedResponse({ type: CalendarFeedView })
  create(@CurrentCaller() caller: Caller): Promise<CalendarFeedView> {
    return this.feeds.create(caller);
  }

  /** Revokes the caller's calendar URL. */
  @Delete('subscriptions/calendar')
  @HttpCode(204)
  @Allows('subscription.manage')
  @Idempotent()
  @ApiNoContentResponse()
  end(@CurrentCaller() caller: Caller): Promise<void> {
    return this.feeds.end(caller);
  }

  /** Returns the deadlines as iCalendar, at the signed URL. */
  @Get('calendar/:name')
  @Public()
  @Header('content-type', 'text/calendar; charset=utf-8')
  @Header('cache-control', 'no-store')
  @ApiProduces('text/calendar')
  @ApiOkResponse({ description: 'RFC 5545: codes, case references and times.' })
  @ApiProblems('not-found')
  read(@Param('name') name: string): Promise<string> {
    return this.feeds.read(name);
  }
}
