import { Body, Controller, Delete, Get, HttpCode, Param, Patch, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiProperty, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { IdentityQuery } from '../../registration/create/planned-return.dto.js';
import { ObjectionPeriodsView } from '../notified/objection-periods.dto.js';
import { ObjectionPeriodsService } from '../notified/objection-periods.service.js';
import { JOURNEY_WARNINGS } from './journey-warnings.js';
import { JourneyCancellationDto, JourneyChangeDto, JourneyDto, LegView } from './journey.dto.js';
import { JourneyPlanningService } from './journey-planning.service.js';
import { JourneyService } from './journey.service.js';

export class JourneyHoursDto {
  @ApiProperty({ format: 'uuid' }) journeyId!: string;
  /** For `If-Match` of the next change. */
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
  /** The journey is saved despite these. */
  @ApiProperty({ type: [JourneyWarningView] }) warnings!: readonly JourneyWarningView[];
}

export class JourneyAnswerDto extends JourneyHoursDto {
  @ApiProperty({ type: [LegView] }) legs!: readonly LegView[];
}

const REFUSALS = ['not-found', 'outside-window', 'way-not-reviewed', 'unfit-to-travel', 'not-before-departure', 'invalid-fields'] as const;

@ApiTags('journeys')
@Controller('api/journeys')
export class JourneyController {
  constructor(
    private readonly journeys: JourneyService,
    private readonly planning: JourneyPlanningService,
    private readonly periods: ObjectionPeriodsService,
  ) {}

  /** Plans a journey for one return or many, inside the travel window of each. */
  @Post()
  @Allows('return.journey')
  @Idempotent()
  @ApiCreatedResponse({ type: BookingDto })
  @ApiProblems(...REFUSALS)
  plan(@CurrentCaller() caller: Caller, @Body() dto: JourneyDto): Promise<BookingDto> {
    return this.planning.plan(caller, dto);
  }

  /** The first days on which a person could leave who is notified of an approval today. */
  @Get('earliest-departure')
  @Allows('return.journey')
  @ApiOkResponse({ type: ObjectionPeriodsView })
  earliest(@CurrentCaller() caller: Caller): Promise<ObjectionPeriodsView> {
    return this.periods.fromToday(caller);
  }

  /** Its legs, and to those who may have to call them, who receives the person and under which number; recorded with its purpose. */
  @Get(':journeyId')
  @Allows('return.read')
  @ApiOkResponse({ type: JourneyAnswerDto })
  @ApiProblems('not-found', 'invalid-fields')
  read(
    @CurrentCaller() caller: Caller,
    @Param('journeyId', UuidPipe) journeyId: string,
    @Query() { purpose }: IdentityQuery,
  ): Promise<JourneyAnswerDto> {
    return this.journeys.read(caller, journeyId, purpose);
  }

  /** Moves it freely inside the travel window; everybody concerned is told (AL-27). `If-Match` names the journey's version. */
  @Patch(':journeyId')
  @Allows('return.journey')
  @Idempotent()
  @ApiOkResponse({ type: BookingDto })
  @ApiProblems(...REFUSALS, 'version-changed', 'journey-cancelled')
  change(
    @CurrentCaller() caller: Caller,
    @Param('journeyId', UuidPipe) journeyId: string,
    @IfMatch() version: number,
    @Body() dto: JourneyChangeDto,
  ): Promise<BookingDto> {
    return this.planning.change(caller, journeyId, version, dto);
  }

  /** Cancels it, for everybody or for a `noShow`; what was planned stays on record. */
  @Delete(':journeyId')
  @HttpCode(200)
  @Allows('return.journey')
  @Idempotent()
  @ApiOkResponse({ type: JourneyHoursDto })
  @ApiProblems('not-found', 'version-changed', 'journey-cancelled', 'not-before-departure', 'invalid-fields')
  cancel(
    @CurrentCaller() caller: Caller,
    @Param('journeyId', UuidPipe) journeyId: string,
    @IfMatch() version: number,
    @Body() dto: JourneyCancellationDto,
  ): Promise<JourneyHoursDto> {
    return this.planning.cancel(caller, journeyId, version, dto);
  }
}
