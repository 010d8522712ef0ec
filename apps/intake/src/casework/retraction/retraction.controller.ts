import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { RetractionDto } from './retraction.dto.js';
import { RetractionService } from './retraction.service.js';

@Controller('api/returns/:caseRef')
export class RetractionController {
  constructor(private readonly retractions: RetractionService) {}

  /** Retracts an earlier action, with a reason. The original record is not edited. */
  @Post('retraction')
  @HttpCode(200)
  @Allows('return.retract')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-retractable', 'already-retracted', 'not-own-side', 'senior-required', 'invalid-fields')
  retract(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: RetractionDto): Promise<ActAnswerDto> {
    return this.retractions.retract(caller, caseRef, dto);
  }
}
