import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { PartnerAnswersService } from './partner-answers.service.js';
import { PartnerCallDto, ReceiverAnswerDto } from './reception.dto.js';

@Controller('api/returns/:caseRef/handover')
export class ReceptionController {
  constructor(private readonly answers: PartnerAnswersService) {}

  /**
   * Records whether the lead partner accepts a different receiver or arrival point for a journey. Departure is blocked until the partner
   * accepts.
   */
  @CaseAction('receiver', { right: 'handover.answer-receiver', problems: ['not-leading', 'not-before-departure', 'version-changed'] })
  answer(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: ReceiverAnswerDto): Promise<ActAnswerDto> {
    return this.answers.answer(caller, caseRef, dto);
  }

  /** Records an officer's call to pass the travel details to a partner without an account. Departure is blocked until then. */
  @CaseAction('calls', { right: 'handover.call', problems: ['version-changed'] })
  call(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: PartnerCallDto): Promise<ActAnswerDto> {
    return this.answers.call(caller, caseRef, dto);
  }
}
