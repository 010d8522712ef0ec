import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiProperty, ApiTags } from '@nestjs/swagger';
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

@ApiTags('departure')
@Controller('api/returns/:caseRef')
export class DepartureController {
  constructor(
    private readonly departures: DepartureService,
    private readonly families: FamilyService,
    private readonly afterwards: AfterDepartureService,
    private readonly prospects: DepartureProspectService,
  ) {}

  /** When the person could leave at the earliest and what that follows from, what stands in the way of leaving now, and the journey. */
  @Get('departure')
  @Allows('return.read')
  @ApiOkResponse({ type: DepartureProspectView })
  @ApiProblems('not-found')
  prospect(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<DepartureProspectView> {
    return this.prospects.read(caller, caseRef);
  }

  /** Records that the person left, if every guard G-02 to G-14 holds now, with live answers. */
  @Post('departure')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: DepartureAnswerDto })
  @ApiProblems('not-found', 'not-cleared', 'already-departed', 'standing-unknown', 'revision-changed', 'invalid-fields')
  depart(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: DepartureDto,
  ): Promise<DepartureAnswerDto> {
    return this.departures.depart(caller, caseRef, revision, dto);
  }

  /** Records that the person left or was removed without clearance: always possible, never an approval, never silent. */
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
    return this.afterwards.comeBack(caller, caseRef, 'aborted', dto);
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
    return this.afterwards.comeBack(caller, caseRef, 'turned-back', dto);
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
    return this.afterwards.comeBack(caller, caseRef, 'entry-refused', dto);
  }

  /** Still on the way, to another place or hour: T-10 starts again. */
  @Post('diverted')
  @HttpCode(200)
  @Allows('return.depart')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-travelling', 'already-arrived', 'invalid-fields')
  divert(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: DiversionDto): Promise<ActAnswerDto> {
    return this.afterwards.divert(caller, caseRef, dto);
  }

  /** Ties another return to this one: from now on nobody of them departs without the others (G-14). */
  @Post('family')
  @HttpCode(200)
  @Allows('return.tie-family')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-submitted', 'not-before-departure', 'senior-required', 'invalid-fields')
  tie(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: FamilyDto): Promise<ActAnswerDto> {
    return this.families.tie(caller, caseRef, dto);
  }

  /** Takes another adult's return out of this one's family, and halts all of them. On that return the halt alone is recorded. */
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

  /** A family travels apart by a reasoned decision (G-14); with `separates: false` a child's parent is named and nobody is parted. */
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
