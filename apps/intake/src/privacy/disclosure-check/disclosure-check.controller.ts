import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import { DisclosureCheckAnswerDto, DisclosureCheckDto } from './disclosure-check.dto.js';
import { DisclosureCheckService } from './disclosure-check.service.js';

@Controller('api/returns/:caseRef/disclosure-check')
export class DisclosureCheckController {
  constructor(private readonly checks: DisclosureCheckService) {}

  /** Records the data protection officer's disclosure check (EV-29). It is valid for 30 days. */
  @Action('', { right: 'return.check-disclosure', answer: DisclosureCheckAnswerDto, problems: ['not-submitted', 'case-ended'] })
  check(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: DisclosureCheckDto): Promise<DisclosureCheckAnswerDto> {
    return this.checks.record(caller, caseRef, dto);
  }
}
