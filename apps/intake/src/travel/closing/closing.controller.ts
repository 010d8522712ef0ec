import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { ClosingDto } from './closing.dto.js';
import { ClosingService } from './closing.service.js';

@Controller('api/returns/:caseRef')
export class ClosingController {
  constructor(private readonly closings: ClosingService) {}

  /** Closes the case for one of the listed reasons. */
  @CaseAction('closing', { right: 'return.close', problems: ['not-closable', 'others-on-the-way'] })
  close(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: ClosingDto,
  ): Promise<ActAnswerDto> {
    return this.closings.close(caller, caseRef, revision, dto);
  }
}
