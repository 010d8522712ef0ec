import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { IdentityDecisionAnswerDto, IdentityDecisionDto, IdentityMatchListView } from './identity-match.dto.js';
import { IdentityMatchService } from './identity-match.service.js';

@Controller('api/returns/:caseRef/identity-matches')
export class IdentityMatchController {
  constructor(private readonly matches: IdentityMatchService) {}

  /** Lists the people on this case who may also be on another case. Each match is explained without identity data. */
  @Read('', { right: 'return.read-matches', answer: IdentityMatchListView })
  list(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<IdentityMatchListView> {
    return this.matches.list(caller, caseRef);
  }

  /**
   * Records whether a match is the same person or different people. `different` ends every effect between the two cases once a senior
   * officer records it. If that would free a case from a refusal or adverse finding, another user must have recorded `different` first.
   */
  @Action(':matchId/decision', {
    right: 'return.decide-identity',
    status: 200,
    answer: IdentityDecisionAnswerDto,
    problems: ['not-submitted', 'match-decided', 'separation-of-duties'],
  })
  decide(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('matchId') matchId: string,
    @Body() dto: IdentityDecisionDto,
  ): Promise<IdentityDecisionAnswerDto> {
    return this.matches.decide(caller, caseRef, matchId, dto);
  }
}
