import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiProperty, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { LiftDto, LiftSignatureDto } from './lift.dto.js';
import { LiftService } from './lift.service.js';

export class LiftAnswerDto extends ActAnswerDto {
  /** Both signatures are in. */
  @ApiProperty() lifted!: boolean;
}

@ApiTags('lifts')
@Controller('api/returns/:caseRef/lift')
export class LiftController {
  constructor(private readonly lifts: LiftService) {}

  /** First signature of an exceptional lift (L1); falls with any revision. */
  @Post()
  @HttpCode(200)
  @Allows('return.lift')
  @Idempotent()
  @ApiOkResponse({ type: LiftAnswerDto })
  @ApiProblems(
    'not-found',
    'lift-refused',
    'lift-pending',
    'separation-of-duties',
    'not-before-departure',
    'revision-changed',
    'invalid-fields',
  )
  propose(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: LiftDto,
  ): Promise<LiftAnswerDto> {
    return this.lifts.propose(caller, caseRef, revision, dto);
  }

  /** Second signature, by a different senior officer. */
  @Post('second')
  @HttpCode(200)
  @Allows('return.lift')
  @Idempotent()
  @ApiOkResponse({ type: LiftAnswerDto })
  @ApiProblems(
    'not-found',
    'no-lift-proposed',
    'already-lifted',
    'lift-refused',
    'separation-of-duties',
    'revision-changed',
    'invalid-fields',
  )
  coSign(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: LiftSignatureDto,
  ): Promise<LiftAnswerDto> {
    return this.lifts.coSign(caller, caseRef, revision, dto);
  }
}
