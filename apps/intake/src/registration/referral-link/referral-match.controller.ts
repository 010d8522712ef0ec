import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReferralReasonsDto } from '../../referral/fields.dto.js';
import { ReferralFormDto, ReferralReceiptView } from '../../referral/form/referral-form.dto.js';
import { ReferralAction, ReferralId } from '../../referral/referral-route.decorator.js';
import { ReferralMatchViewService } from './referral-match-view.service.js';
import {
  AnsweredMatchView,
  MatchAnswerDto,
  MatchComparisonView,
  NamedCaseDto,
  ReferralMatchListView,
  ReferralMatchQuery,
  ReferredTravellerQuery,
} from './referral-match.dto.js';
import { ReferralMatchService } from './referral-match.service.js';
import { ReturnReferralService } from './return-referral.service.js';

const MatchId = (): ParameterDecorator => Param('matchId', UuidPipe);
const MATCHES = 'referrals/:referralId/matches';

@Controller('api')
export class ReferralMatchController {
  constructor(
    private readonly views: ReferralMatchViewService,
    private readonly matches: ReferralMatchService,
    private readonly fromReturn: ReturnReferralService,
  ) {}

  /** Lists matches between returns and the referrals that you work on. A monitor sees all matches. */
  @Get('referral-matches')
  @Allows('referral.read-matches')
  @ApiOkResponse({ type: ReferralMatchListView })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() query: ReferralMatchQuery): Promise<ReferralMatchListView> {
    return this.views.list(caller, query);
  }

  /** Lists the returns that match one referral. */
  @Get(MATCHES)
  @Allows('referral.read-matches')
  @ApiOkResponse({ type: ReferralMatchListView })
  @ApiProblems('not-found', 'bad-cursor')
  listOf(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Query() query: ReferralMatchQuery,
  ): Promise<ReferralMatchListView> {
    return this.views.listOf(caller, referralId, query);
  }

  /** Shows both identities of a match. The access is logged. */
  @Get(`${MATCHES}/:matchId/comparison`)
  @Allows('referral.link')
  @ApiOkResponse({ type: MatchComparisonView })
  @ApiProblems('not-found', 'identity-unreadable')
  compare(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @MatchId() matchId: string): Promise<MatchComparisonView> {
    return this.views.compare(caller, referralId, matchId);
  }

  @ReferralAction(MATCHES, 'referral.link', {
    summary: 'Opens a match with a return that you name, and holds that return until the match is answered',
    answer: AnsweredMatchView,
  })
  nameCase(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: NamedCaseDto): Promise<AnsweredMatchView> {
    return this.matches.nameCase(caller, referralId, dto.case);
  }

  @ReferralAction(`${MATCHES}/:matchId/answer`, 'referral.link', {
    summary: 'Answers a match. `same` links the files and fills the return; `different` needs two identifiers',
    problems: ['match-decided', 'second-identifier-required'],
    answer: AnsweredMatchView,
  })
  answer(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @MatchId() matchId: string,
    @Body() dto: MatchAnswerDto,
  ): Promise<AnsweredMatchView> {
    return this.matches.answer(caller, referralId, matchId, dto);
  }

  @ReferralAction(`${MATCHES}/:matchId/retraction`, 'referral.link', {
    summary: 'Retracts a link. What it filled becomes unknown, and the match holds the return again',
    problems: ['match-decided'],
    answer: AnsweredMatchView,
  })
  retract(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @MatchId() matchId: string,
    @Body() { reasons }: ReferralReasonsDto,
  ): Promise<AnsweredMatchView> {
    return this.matches.retract(caller, referralId, matchId, reasons);
  }

  /**
   * Refers a person on your own return, which is then put on hold. If the form has no identity, the person's identity on the return is
   * used.
   */
  @Post('returns/:caseRef/referral')
  @Allows('referral.submit-from-return')
  @Idempotent()
  @ApiCreatedResponse({ type: ReferralReceiptView })
  @ApiProblems('not-found', 'not-submitted', 'case-ended', 'no-mechanism', 'invalid-fields', 'identity-unreadable')
  refer(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Query() { personRef }: ReferredTravellerQuery,
    @Body() form: ReferralFormDto,
  ): Promise<ReferralReceiptView> {
    return this.fromReturn.refer(caller, caseRef, personRef, form);
  }
}
