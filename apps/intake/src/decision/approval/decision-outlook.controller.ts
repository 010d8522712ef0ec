import { Body, Controller, Get, Header, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { DecisionOutlookView } from './decision-outlook.dto.js';
import { DecisionOutlookService } from './decision-outlook.service.js';
import { QuestionDto } from './decision.dto.js';

@ApiTags('decisions')
@Controller('api/returns/:caseRef/decision')
export class DecisionOutlookController {
  constructor(private readonly outlooks: DecisionOutlookService) {}

  /** What a decision by the caller would meet now: every reason why not, what its text answers, and the signature it is added to. */
  @Get()
  @Allows('return.read')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: DecisionOutlookView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<DecisionOutlookView> {
    return this.outlooks.read(caller, caseRef);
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
    return this.outlooks.sendBack(caller, caseRef, revision, dto);
  }
}
