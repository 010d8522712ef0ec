import { Body, Controller, Query } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { IfMatch, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { IdentityQuery } from '../../registration/create/planned-return.dto.js';
import { ObjectionPeriodsView } from '../notification/objection-periods.dto.js';
import { ObjectionPeriodsService } from '../notification/objection-periods.service.js';
import { JOURNEY_WARNINGS } from './journey-warnings.js';
import { JourneyCancellationDto, JourneyChangeDto, JourneyDto, LegView } from './journey.dto.js';
import { JourneyPlanningService } from './journey-planning.service.js';
import { JourneyService } from './journey.service.js';

export class JourneyHoursDto {
  @ApiProperty({ format: 'uuid' }) journeyId!: string;
  /** The journey's version, to send as `If-Match` with the next change. */
  @ApiProperty({ minimum: 1 }) version!: number;
  @ApiProperty({ format: 'date-time' }) departsAt!: string;
  @ApiProperty({ format: 'date-time' }) arrivesAt!: string;
  @ApiProperty() cancelled!: boolean;
  @ApiProperty({ type: [String] }) returns!: readonly string[];
}

class JourneyWarningView {
  @ApiProperty({ enum: JOURNEY_WARNINGS }) code!: (typeof JOURNEY_WARNINGS)[number];
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  @ApiProperty({ example: '#/legs/0/contact' }) pointer!: string;
  @ApiProperty() detail!: string;
}

class BookingDto extends JourneyHoursDto {
  /** The journey is saved despite these warnings. */
  @ApiProperty({ type: [JourneyWarningView] }) warnings!: readonly JourneyWarningView[];
}

export class JourneyAnswerDto extends JourneyHoursDto {
  @ApiProperty({ type: [LegView] }) legs!: readonly LegView[];
}

const REFUSALS = [
  'not-found',
  'outside-window',
  'way-not-reviewed',
  'unfit-to-travel',
  'kept-apart',
  'not-before-departure',
  'invalid-fields',
] as const;

@Controller('api/journeys')
export class JourneyController {
  constructor(
    private readonly journeys: JourneyService,
    private readonly planning: JourneyPlanningService,
    private readonly periods: ObjectionPeriodsService,
  ) {}

  /** Plans a journey for one or more returns. It must be inside each return's travel window. */
  @Action('', { right: 'return.journey', answer: BookingDto, problems: [...REFUSALS] })
  plan(@CurrentCaller() caller: Caller, @Body() dto: JourneyDto): Promise<BookingDto> {
    return this.planning.plan(caller, dto);
  }

  /** Shows the earliest days of departure for a person who is notified of an approval today, or registered today. */
  @Read('earliest-departure', { right: 'return.journey', answer: ObjectionPeriodsView })
  earliest(@CurrentCaller() caller: Caller): Promise<ObjectionPeriodsView> {
    return this.periods.fromToday(caller);
  }

  /**
   * Shows the journey's legs. Users who may have to call a receiver also see the name and phone number. The access is logged with its
   * purpose.
   */
  @Read(':journeyId', { right: 'return.read', answer: JourneyAnswerDto })
  read(
    @CurrentCaller() caller: Caller,
    @UuidParam('journeyId') journeyId: string,
    @Query() { purpose }: IdentityQuery,
  ): Promise<JourneyAnswerDto> {
    return this.journeys.read(caller, journeyId, purpose);
  }

  /** Changes the journey within the travel window, and alerts everybody concerned (AL-27). `If-Match` names the journey's version. */
  @Action(':journeyId', {
    method: 'patch',
    right: 'return.journey',
    answer: BookingDto,
    idempotent: true,
    problems: [...REFUSALS, 'version-changed', 'journey-cancelled'],
  })
  change(
    @CurrentCaller() caller: Caller,
    @UuidParam('journeyId') journeyId: string,
    @IfMatch() version: number,
    @Body() dto: JourneyChangeDto,
  ): Promise<BookingDto> {
    return this.planning.change(caller, journeyId, version, dto);
  }

  /** Cancels the journey for all travellers, or only for the return named in `noShow`. The earlier plan remains on record. */
  @Action(':journeyId', {
    method: 'delete',
    right: 'return.journey',
    answer: JourneyHoursDto,
    idempotent: true,
    problems: ['version-changed', 'journey-cancelled', 'not-before-departure'],
  })
  cancel(
    @CurrentCaller() caller: Caller,
    @UuidParam('journeyId') journeyId: string,
    @IfMatch() version: number,
    @Body() dto: JourneyCancellationDto,
  ): Promise<JourneyHoursDto> {
    return this.planning.cancel(caller, journeyId, version, dto);
  }
}
