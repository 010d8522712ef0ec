import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { ChangeImpactView } from '../../impact/change-impact.dto.js';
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
  @Read('country-events', { right: 'country.read', answer: CountryEventListView, problems: ['bad-cursor'] })
  list(@Query() query: CountryEventQuery): Promise<CountryEventListView> {
    return this.events.list(query);
  }

  /** Records a conflict, disaster, advisory or suspension with its source. The open returns that it affects are reviewed again. */
  @Action('country-events', { right: 'country-event.record', answer: EnteredEventView, problems: ['revision-changed'] })
  record(@CurrentCaller() caller: Caller, @Body() event: CountryEventDto): Promise<EnteredEventView> {
    return this.events.record(caller, event);
  }

  /** Previews how this event would affect open returns, including those in transit. Changes nothing. */
  @Action('country-events/preview', { right: 'country-event.record', status: 200, answer: ChangeImpactView, idempotent: false })
  preview(@CurrentCaller() caller: Caller, @Body() event: CountryEventDto): Promise<ChangeImpactView> {
    return this.events.preview(caller, event);
  }

  /** Confirms, as the second analyst, that a place is unaffected (`regionAffected: no`). The entry then takes effect. */
  @Action('country-events/:eventId/confirmation', {
    right: 'country-event.record',
    status: 200,
    answer: CountryEventView,
    problems: ['already-ended', 'override-stands', 'second-analyst'],
  })
  confirm(@CurrentCaller() caller: Caller, @UuidParam('eventId') eventId: string): Promise<CountryEventView> {
    return this.events.confirm(caller, eventId);
  }

  /** Ends an event, with a reason. Unless its value is `no`, the event stays in force until a second analyst also ends it. */
  @Action('country-events/:eventId/end', {
    right: 'country-event.record',
    status: 200,
    answer: CountryEventView,
    problems: ['already-ended', 'second-analyst', 'revision-changed'],
  })
  end(
    @CurrentCaller() caller: Caller,
    @UuidParam('eventId') eventId: string,
    @Body() { reason }: CountryEventEndDto,
  ): Promise<CountryEventView> {
    return this.events.end(caller, eventId, reason);
  }

  /** Cancels a request to end an event, whichever analyst made it. Ending the event then needs two analysts again. */
  @Action('country-events/:eventId/keeping', {
    right: 'country-event.record',
    status: 200,
    answer: CountryEventView,
    problems: ['already-ended'],
  })
  keep(@CurrentCaller() caller: Caller, @UuidParam('eventId') eventId: string): Promise<CountryEventView> {
    return this.events.cancelEndRequest(caller, eventId);
  }
}
