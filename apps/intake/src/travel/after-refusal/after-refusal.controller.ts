import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { ProtectionOutcomeDto, UnreachableDto } from './after-refusal.dto.js';
import { AfterRefusalService } from './after-refusal.service.js';

@Controller('api/returns/:caseRef')
export class AfterRefusalController {
  constructor(private readonly afterRefusal: AfterRefusalService) {}

  /** Records the outcome of protection after a refusal. It creates no revision, and no partner learns of it. */
  @Post('protection-outcome')
  @HttpCode(200)
  @Allows('return.after-refusal')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'nothing-awaited', 'revision-changed', 'invalid-fields')
  recordOutcome(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: ProtectionOutcomeDto,
  ): Promise<ActAnswerDto> {
    return this.afterRefusal.recordOutcome(caller, caseRef, revision, dto);
  }

  /** Records that the person cannot be reached, which ends the duty to notify them of the refusal. */
  @Post('unreachable')
  @HttpCode(200)
  @Allows('return.after-refusal')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'nothing-awaited', 'revision-changed', 'invalid-fields')
  recordUnreachable(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: UnreachableDto,
  ): Promise<ActAnswerDto> {
    return this.afterRefusal.recordUnreachable(caller, caseRef, revision, dto);
  }
}
