import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { PartnerAnswersService } from './partner-answers.service.js';
import { PartnerCallDto, ReceiverAnswerDto } from './reception.dto.js';

@Controller('api/returns/:caseRef/handover')
export class ReceptionController {
  constructor(private readonly answers: PartnerAnswersService) {}

  /**
   * Records whether the lead partner accepts a journey's other receiver or new arrival point. Departure is blocked until the partner
   * accepts.
   */
  @Post('receiver')
  @HttpCode(200)
  @Allows('handover.answer-receiver')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'not-leading', 'not-before-departure', 'version-changed', 'invalid-fields')
  answer(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: ReceiverAnswerDto,
  ): Promise<ActAnswerDto> {
    return this.answers.answer(caller, caseRef, dto);
  }

  /** Records an officer's call to pass the travel details to a partner without an account. Departure is blocked until then. */
  @Post('calls')
  @HttpCode(200)
  @Allows('handover.call')
  @Idempotent()
  @ApiOkResponse({ type: ActAnswerDto })
  @ApiProblems('not-found', 'version-changed', 'invalid-fields')
  call(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: PartnerCallDto): Promise<ActAnswerDto> {
    return this.answers.call(caller, caseRef, dto);
  }
}
