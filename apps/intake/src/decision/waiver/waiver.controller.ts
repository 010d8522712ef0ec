import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiProperty } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { LiftDto, LiftSignatureDto } from './waiver.dto.js';
import { WaiverService } from './waiver.service.js';

export class LiftAnswerDto extends ActAnswerDto {
  /** Whether both signatures have been given. */
  @ApiProperty() lifted!: boolean;
}

@Controller('api/returns/:caseRef/lift')
export class LiftController {
  constructor(private readonly waivers: WaiverService) {}

  /** Records the first signature of an exceptional waiver (L1). Any revision invalidates it. */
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
    return this.waivers.propose(caller, caseRef, revision, dto);
  }

  /** Records the second signature, which must come from a different senior officer. */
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
    return this.waivers.coSign(caller, caseRef, revision, dto);
  }
}
