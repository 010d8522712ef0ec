import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiProperty } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { AfterDepartureService } from './after-departure.service.js';
import {
  AfterDepartureDto,
  DepartureDto,
  DepartureOutsideDto,
  DiversionDto,
  FamilyDto,
  FamilyRemovalDto,
  SeparationDto,
} from './departure.dto.js';
import { DepartureProspectView } from './departure-prospect.dto.js';
import { DepartureProspectService } from './departure-prospect.service.js';
import { DepartureService } from './departure.service.js';
import { FamilyService } from './family.service.js';

export class DepartureAnswerDto extends ActAnswerDto {
  @ApiProperty({ format: 'uuid' }) departureId!: string;
}

@Controller('api/returns/:caseRef')
export class DepartureController {
  constructor(
    private readonly departures: DepartureService,
    private readonly families: FamilyService,
    private readonly afterwards: AfterDepartureService,
    private readonly prospects: DepartureProspectService,
  ) {}

  /** Shows the earliest possible departure and its constraints, the conditions that block a departure now, and the journey. */
  @Get('departure')
  @Allows('return.read')
  @ApiOkResponse({ type: DepartureProspectView })
  @ApiProblems('not-found')
  prospect(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<DepartureProspectView> {
    return this.prospects.read(caller, caseRef);
  }

  /** Records that the person left, if guards G-02 to G-14 are satisfied now. The other services are queried for their current status. */
  @Post('departure')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: DepartureAnswerDto })
  @ApiProblems('not-found', 'not-cleared', 'kept-apart', 'already-departed', 'standing-unknown', 'revision-changed', 'invalid-fields')
  depart(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: DepartureDto,
  ): Promise<DepartureAnswerDto> {
    return this.departures.depart(caller, caseRef, revision, dto);
  }

  /**
   * Records that the person left or was removed without clearance. This is always possible, never counts as an approval, and always raises
   * an alert.
   */
  @Post('departure-outside')
  @HttpCode(200)
  @Allows('return.outside')
  @Idempotent()
  @ApiOkResponse({ type: DepartureAnswerDto })
  @ApiProblems('not-found', 'already-departed', 'invalid-fields')
  departOutside(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: DepartureOutsideDto,
  ): Promise<DepartureAnswerDto> {
    return this.departures.departOutside(caller, caseRef, dto);
  }

  @Post('departure-aborted')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-travelling', 'already-arrived', 'invalid-fields')
  abort(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: AfterDepartureDto,
  ): Promise<ActAnswerDto> {
    return this.afterwards.recordComeback(caller, caseRef, 'aborted', dto);
  }

  @Post('turned-back')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-travelling', 'already-arrived', 'invalid-fields')
  turnBack(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: AfterDepartureDto,
  ): Promise<ActAnswerDto> {
    return this.afterwards.recordComeback(caller, caseRef, 'turned-back', dto);
  }

  @Post('entry-refused')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-travelling', 'already-arrived', 'invalid-fields')
  refuseEntry(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: AfterDepartureDto,
  ): Promise<ActAnswerDto> {
    return this.afterwards.recordComeback(caller, caseRef, 'entry-refused', dto);
  }

  /** Records a new place or time of arrival during the journey. The time limit for confirming the arrival (T-10) restarts. */
  @Post('diverted')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-travelling', 'already-arrived', 'invalid-fields')
  divert(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: DiversionDto): Promise<ActAnswerDto> {
    return this.afterwards.divert(caller, caseRef, dto);
  }

  /** Adds another return to this return's family group. From then on, no member may depart without the others (G-14). */
  @Post('family')
  @HttpCode(200)
  @Allows('return.tie-family')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-submitted', 'not-before-departure', 'senior-required', 'invalid-fields')
  tie(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: FamilyDto): Promise<ActAnswerDto> {
    return this.families.tie(caller, caseRef, dto);
  }

  /**
   * Removes another adult's return from this return's family group, and puts all the returns on hold. Only the hold is recorded on the
   * removed return.
   */
  @Post('family/removal')
  @HttpCode(200)
  @Allows('return.untie-family')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'no-family', 'case-ended', 'shared-journey', 'revision-changed', 'invalid-fields')
  untie(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: FamilyRemovalDto,
  ): Promise<ActAnswerDto> {
    return this.families.untie(caller, caseRef, revision, dto);
  }

  /** Records a reasoned decision that a family travels apart (G-14). With `separates: false`, it only names a child's parent. */
  @Post('separation')
  @HttpCode(200)
  @Allows('return.separate')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'no-family', 'already-departed', 'revision-changed', 'invalid-fields')
  separate(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: SeparationDto,
  ): Promise<ActAnswerDto> {
    return this.afterwards.separate(caller, caseRef, revision, dto);
  }
}
