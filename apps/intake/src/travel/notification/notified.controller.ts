import { Body, Controller, Header, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { IdentityQuery } from '../../registration/create/planned-return.dto.js';
import { DecisionLetterView } from './letter.dto.js';
import { LetterService } from './letter.service.js';
import { NotifiedAnswerDto, NotifiedDto } from './notified.dto.js';
import { NotifiedService } from './notified.service.js';

@Controller('api/returns/:caseRef')
export class NotifiedController {
  constructor(
    private readonly notifications: NotifiedService,
    private readonly letters: LetterService,
  ) {}

  /**
   * Shows what the person is told about the current decision: its reasons, the objection period, and who receives them. The access is
   * logged with its purpose.
   */
  @Read('letter', { right: 'return.read-file', answer: DecisionLetterView, problems: ['nothing-to-tell'] })
  @Header('cache-control', 'no-store')
  letter(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Query() { purpose }: IdentityQuery): Promise<DecisionLetterView> {
    return this.letters.read(caller, caseRef, purpose);
  }

  /**
   * Records that the person, representative or guardian was notified of the decision. It is always recorded, and the response says whether
   * the objection period (T-08) runs.
   */
  @Action('notified', { right: 'return.notify', status: 200, answer: NotifiedAnswerDto, problems: ['nothing-to-tell'] })
  notify(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: NotifiedDto,
  ): Promise<NotifiedAnswerDto> {
    return this.notifications.notify(caller, caseRef, revision, dto);
  }
}
