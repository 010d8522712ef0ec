import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ChangeImpactView } from '../impact/change-impact.dto.js';
import { rankedBeforeOf } from '../indicator/page.dto.js';
import {
  CountryEventDto,
  CountryEventEndDto,
  CountryEventListView,
  CountryEventQuery,
  CountryEventView,
  EnteredEventView,
} from './country-event.dto.js';
import { CountryEventService } from './country-event.service.js';

@ApiTags('country events')
@Controller('api')
export class CountryEventController {
  constructor(private readonly events: CountryEventService) {}

  /** Events and flags, first those that wait for a second analyst; only those still open unless asked otherwise. */
  @Get('country-events')
  @Allows('country.read')
  @ApiOkResponse({ type: CountryEventListView })
  @ApiProblems('bad-cursor')
  list(@Query() query: CountryEventQuery): Promise<CountryEventListView> {
    return this.events.list({ country: query.country ?? null, openOnly: query.open !== 'false', before: rankedBeforeOf(query) });
  }

  /** Enters a conflict, disaster, advisory or suspension with its source. Open returns it touches are reviewed again. */
  @Post('country-events')
  @Allows('country-event.record')
  @Idempotent()
  @ApiCreatedResponse({ type: EnteredEventView })
  @ApiProblems('invalid-fields', 'revision-changed')
  record(@CurrentCaller() caller: Caller, @Body() event: CountryEventDto): Promise<EnteredEventView> {
    return this.events.record(caller, event);
  }

  /** What entering this event would do to the open returns, those in transit included. Changes nothing. */
  @Post('country-events/preview')
  @HttpCode(200)
  @Allows('country-event.record')
  @ApiOkResponse({ type: ChangeImpactView })
  @ApiProblems('invalid-fields')
  preview(@CurrentCaller() caller: Caller, @Body() event: CountryEventDto): Promise<ChangeImpactView> {
    return this.events.preview(caller, event);
  }

  /** A second analyst agrees that a place is spared (`regionAffected: no`): from then on it counts. */
  @Post('country-events/:eventId/confirmation')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: CountryEventView })
  @ApiProblems('not-found', 'already-ended', 'override-stands', 'second-analyst')
  confirm(@CurrentCaller() caller: Caller, @Param('eventId', UuidPipe) eventId: string): Promise<CountryEventView> {
    return this.events.confirm(caller, eventId);
  }

  /** Ends it, with the reason. Any but a no counts until a second analyst has ended it too. */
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

  /** Drops the request to end it, one's own or another's: that takes two analysts anew. */
  @Post('country-events/:eventId/keeping')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: CountryEventView })
  @ApiProblems('not-found', 'already-ended')
  keep(@CurrentCaller() caller: Caller, @Param('eventId', UuidPipe) eventId: string): Promise<CountryEventView> {
    return this.events.keep(caller, eventId);
  }
}
