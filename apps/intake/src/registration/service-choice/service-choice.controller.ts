import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, IfMatch, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { ServiceChoiceDto } from './service-choice.dto.js';
import { ServiceChoiceService } from './service-choice.service.js';

@Controller('api/returns/:caseRef/service-choices')
export class ServiceChoiceController {
  constructor(private readonly choices: ServiceChoiceService) {}

  /** Records the person's choice on an offered service: accepted, declined after counselling, or undecided. */
  @Post()
  @HttpCode(200)
  @Allows('return.service-choice')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-before-departure', 'case-ended', 'word-of-the-person', 'revision-changed', 'invalid-fields')
  choose(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: ServiceChoiceDto,
  ): Promise<ActAnswerDto> {
    return this.choices.choose(caller, caseRef, revision, dto);
  }
}
