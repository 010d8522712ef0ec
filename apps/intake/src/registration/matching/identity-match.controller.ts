import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { IdentityDecisionAnswerDto, IdentityDecisionDto, IdentityMatchListView } from './identity-match.dto.js';
import { IdentityMatchService } from './identity-match.service.js';

@Controller('api/returns/:caseRef/identity-matches')
export class IdentityMatchController {
  constructor(private readonly matches: IdentityMatchService) {}

  /** Lists the people on this case who may also be on another case, and explains each match without showing any identity data. */
  @Get()
  @Allows('return.read-matches')
  @ApiOkResponse({ type: IdentityMatchListView })
  @ApiProblems('not-found')
  list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<IdentityMatchListView> {
    return this.matches.list(caller, caseRef);
  }

  /**
   * Records whether a match is the same person or different people. `different` ends every effect between the two cases once a senior
   * officer records it. If that would free a case from a refusal or adverse finding, another user must have recorded `different` first.
   */
  @Post(':matchId/decision')
  @HttpCode(200)
  @Allows('return.decide-identity')
  @Idempotent()
  @ApiOkResponse({ type: IdentityDecisionAnswerDto })
  @ApiProblems('not-found', 'not-submitted', 'match-decided', 'separation-of-duties', 'invalid-fields')
  decide(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Param('matchId', UuidPipe) matchId: string,
    @Body() dto: IdentityDecisionDto,
  ): Promise<IdentityDecisionAnswerDto> {
    return this.matches.decide(caller, caseRef, matchId, dto);
  }
}
