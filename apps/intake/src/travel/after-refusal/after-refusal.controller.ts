import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { ProtectionOutcomeDto, UnreachableDto } from './after-refusal.dto.js';
import { AfterRefusalService } from './after-refusal.service.js';

@Controller('api/returns/:caseRef')
export class AfterRefusalController {
  constructor(private readonly afterRefusal: AfterRefusalService) {}

  /** Records the outcome of protection after a refusal. It creates no revision, and no partner learns of it. */
  @CaseAction('protection-outcome', { right: 'return.after-refusal', problems: ['nothing-awaited'] })
  recordOutcome(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: ProtectionOutcomeDto,
  ): Promise<ActAnswerDto> {
    return this.afterRefusal.recordOutcome(caller, caseRef, revision, dto);
  }

  /** Records that the person cannot be reached, which ends the duty to notify them of the refusal. */
  @CaseAction('unreachable', { right: 'return.after-refusal', problems: ['nothing-awaited'] })
  recordUnreachable(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: UnreachableDto,
  ): Promise<ActAnswerDto> {
    return this.afterRefusal.recordUnreachable(caller, caseRef, revision, dto);
  }
}
