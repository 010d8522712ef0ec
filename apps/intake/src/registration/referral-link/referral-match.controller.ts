import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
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

const MatchId = (): ParameterDecorator => UuidParam('matchId');
const MATCHES = 'referrals/:referralId/matches';

@Controller('api')
export class ReferralMatchController {
  constructor(
    private readonly views: ReferralMatchViewService,
    private readonly matches: ReferralMatchService,
    private readonly fromReturn: ReturnReferralService,
  ) {}

  /** Lists matches between returns and the referrals that you work on. A monitor sees all matches. */
  @Read('referral-matches', { right: 'referral.read-matches', answer: ReferralMatchListView, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() query: ReferralMatchQuery): Promise<ReferralMatchListView> {
    return this.views.list(caller, query);
  }

  /** Lists the returns that match one referral. */
  @Read(MATCHES, { right: 'referral.read-matches', answer: ReferralMatchListView, problems: ['not-found', 'bad-cursor'] })
  listOf(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Query() query: ReferralMatchQuery,
  ): Promise<ReferralMatchListView> {
    return this.views.listOf(caller, referralId, query);
  }

  /** Shows both identities of a match. The access is logged. */
  @Read(`${MATCHES}/:matchId/comparison`, { right: 'referral.link', answer: MatchComparisonView, problems: ['identity-unreadable'] })
  compare(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @MatchId() matchId: string): Promise<MatchComparisonView> {
    return this.views.compare(caller, referralId, matchId);
  }

  /** Opens a match with a return that you name, and holds that return until the match is answered. */
  @ReferralAction(MATCHES, { right: 'referral.link', answer: AnsweredMatchView })
  nameCase(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: NamedCaseDto): Promise<AnsweredMatchView> {
    return this.matches.nameCase(caller, referralId, dto.case);
  }

  /** Answers a match. `same` links the files and fills the return; `different` needs two identifiers. */
  @ReferralAction(`${MATCHES}/:matchId/answer`, {
    right: 'referral.link',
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

  /**
   * Retracts the link between a referral and a return. The facts that it filled in become unknown, and the match holds the return again.
   */
  @ReferralAction(`${MATCHES}/:matchId/retraction`, { right: 'referral.link', problems: ['match-decided'], answer: AnsweredMatchView })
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
  @Action('returns/:caseRef/referral', {
    right: 'referral.submit-from-return',
    answer: ReferralReceiptView,
    problems: ['not-submitted', 'case-ended', 'no-mechanism', 'identity-unreadable'],
  })
  refer(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Query() { personRef }: ReferredTravellerQuery,
    @Body() form: ReferralFormDto,
  ): Promise<ReferralReceiptView> {
    return this.fromReturn.refer(caller, caseRef, personRef, form);
  }
}
