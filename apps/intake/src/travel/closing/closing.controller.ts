import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { ClosingDto } from './closing.dto.js';
import { ClosingService } from './closing.service.js';

@Controller('api/returns/:caseRef')
export class ClosingController {
  constructor(private readonly closings: ClosingService) {}

  /** Closes the case for one of the listed reasons. */
  @Post('closing')
  @HttpCode(200)
  @Allows('return.close')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-closable', 'others-on-the-way', 'revision-changed', 'invalid-fields')
  close(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: ClosingDto,
  ): Promise<ActAnswerDto> {
    return this.closings.close(caller, caseRef, revision, dto);
  }
}
