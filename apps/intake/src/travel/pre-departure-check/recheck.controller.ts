import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { KeptInOutage } from '@safeguard/messaging';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { RecheckDto } from './recheck.dto.js';
import { RecheckService } from './recheck.service.js';

@Controller('api/returns/:caseRef')
export class RecheckController {
  constructor(private readonly rechecks: RecheckService) {}

  /** Records one pre-departure check (G-11). A failed check suspends the approval at once. */
  @CaseAction('rechecks', { right: 'return.recheck', problems: ['not-before-departure', 'version-changed'] })
  @KeptInOutage({ body: RecheckDto, when: ({ outcome }) => outcome === 'fails' })
  recheck(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: RecheckDto,
  ): Promise<ActAnswerDto> {
    return this.rechecks.recheck(caller, caseRef, revision, dto);
  }
}
