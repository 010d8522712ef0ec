import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ChangeImpactView } from '../../impact/change-impact.dto.js';
import { rankedBeforeOf } from '../page.dto.js';
import {
  CountryEventDto,
  CountryEventEndDto,
  CountryEventListView,
  CountryEventQuery,
  CountryEventView,
  EnteredEventView,
} from './country-event.dto.js';
import { CountryEventService } from './country-event.service.js';

@Controller('api')
export class CountryEventController {
  constructor(private readonly events: CountryEventService) {}

  /** Lists events and flags, starting with those that await a second analyst. Returns only open entries by default. */
  @Get('country-events')
  @Allows('country.read')
  @ApiOkResponse({ type: CountryEventListView })
  @ApiProblems('bad-cursor')
  list(@Query() query: CountryEventQuery): Promise<CountryEventListView> {
    return this.events.list({ country: query.country ?? null, openOnly: query.open !== 'false', before: rankedBeforeOf(query) });
  }

  /** Records a conflict, disaster, advisory or suspension with its source. The open returns that it affects are reviewed again. */
  @Post('country-events')
  @Allows('country-event.record')
  @Idempotent()
  @ApiCreatedResponse({ type: EnteredEventView })
  @ApiProblems('invalid-fields', 'revision-changed')
  record(@CurrentCaller() caller: Caller, @Body() event: CountryEventDto): Promise<EnteredEventView> {
    return this.events.record(caller, event);
  }

  /** Previews how this event would affect open returns, including those in transit. Changes nothing. */
  @Post('country-events/preview')
  @HttpCode(200)
  @Allows('country-event.record')
  @ApiOkResponse({ type: ChangeImpactView })
  @ApiProblems('invalid-fields')
  preview(@CurrentCaller() caller: Caller, @Body() event: CountryEventDto): Promise<ChangeImpactView> {
    return this.events.preview(caller, event);
  }

  /** Confirms, as the second analyst, that a place is unaffected (`regionAffected: no`). The entry then takes effect. */
  @Post('country-events/:eventId/confirmation')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: CountryEventView })
  @ApiProblems('not-found', 'already-ended', 'override-stands', 'second-analyst')
  confirm(@CurrentCaller() caller: Caller, @Param('eventId', UuidPipe) eventId: string): Promise<CountryEventView> {
    return this.events.confirm(caller, eventId);
  }

  /** Ends an event, with a reason. Unless its value is `no`, the event stays in force until a second analyst also ends it. */
  @Post('country-events/:eventId/end')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: CountryEventView })
  @ApiProblems('not-found', 'already-ended', 'second-analyst', 'revision-changed')
  end(
    @CurrentCaller() caller: Caller,
    @Param('eventId', UuidPipe) eventId: string,
    @Body() { reason }: CountryEventEndDto,
  ): Promise<CountryEventView> {
    return this.events.end(caller, eventId, reason);
  }

  /** Cancels a request to end an event, whichever analyst made it. Ending the event then needs two analysts again. */
  @Post('country-events/:eventId/keeping')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: CountryEventView })
  @ApiProblems('not-found', 'already-ended')
  keep(@CurrentCaller() caller: Caller, @Param('eventId', UuidPipe) eventId: string): Promise<CountryEventView> {
    return this.events.cancelEndRequest(caller, eventId);
  }
}
