import { Body, Controller, Get, Header, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { DecisionOutlookView } from './decision-preview.dto.js';
import { DecisionPreviewService } from './decision-preview.service.js';
import { QuestionDto } from './decision.dto.js';

@Controller('api/returns/:caseRef/decision')
export class DecisionOutlookController {
  constructor(private readonly previews: DecisionPreviewService) {}

  /** Previews a decision by the caller: its blocking conditions, the points to address, and any first signature. */
  @Get()
  @Allows('return.read')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: DecisionOutlookView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<DecisionOutlookView> {
    return this.previews.read(caller, caseRef);
  }

  /** Sends a proposal back with a question, instead of the second signature. The next proposal answers it (`answers`, code `question`). */
  @Post('question')
  @HttpCode(200)
  @Allows('return.second-approve')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-decidable', 'no-first-approval', 'revision-changed', 'invalid-fields')
  sendBack(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: QuestionDto,
  ): Promise<ActAnswerDto> {
    return this.previews.sendBack(caller, caseRef, revision, dto);
  }
}
