import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { ServiceChoiceDto } from './service-choice.dto.js';
import { ServiceChoiceService } from './service-choice.service.js';

@Controller('api/returns/:caseRef/service-choices')
export class ServiceChoiceController {
  constructor(private readonly choices: ServiceChoiceService) {}

  /** Records the person's choice on an offered service: accepted, declined after counselling, or undecided. */
  @CaseAction('', { right: 'return.service-choice', problems: ['not-before-departure', 'case-ended', 'word-of-the-person'] })
  choose(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: ServiceChoiceDto,
  ): Promise<ActAnswerDto> {
    return this.choices.choose(caller, caseRef, revision, dto);
  }
}
