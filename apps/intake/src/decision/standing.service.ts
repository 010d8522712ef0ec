import { Injectable } from '@nestjs/common';
import { messageOf, RiskReviewStandingQuestion, StandingAnswer, SupportStandingQuestion } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox, RabbitMqClient } from '@safeguard/messaging';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { dayOf, Problem } from '@safeguard/platform';
import { CaseActService } from '../act/case-act.service.js';
import type { OfCase } from '../act/case-act.service.js';
import { raised } from '../act/raised.js';
import { AgeingService } from '../planned-return/ageing.service.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { RelatedCasesService } from '../same-person/related-cases.service.js';
import { heardConditions } from './heard-conditions.queries.js';
import { notCleared } from './not-cleared.service.js';
import { isAbout, silentServices, standingObstacles } from './standing.js';
import type { Answered, Standing } from './standing.js';
import { standingQuestion } from './standing-question.js';
import type { StandingQuestion } from './standing-question.js';

/** Somebody waits at a screen; country-risk and reintegration-partner answer from one indexed read. */
const ANSWER_WITHIN_MS = 5_000;

/** The freshness handshake (design 3, G-10): before the transaction, so that no row stays locked while others think. */
@Injectable()
export class StandingService {
  constructor(
    private readonly cases: CaseActService,
    private readonly transactions: Transactions,
    private readonly client: RabbitMqClient,
    private readonly outbox: Outbox,
    private readonly ageing: AgeingService,
    private readonly related: RelatedCasesService,
  ) {}

  /**
   * Live answers about the case as the caller read it, both yes. Refuses what `refuse` refuses without asking anybody;
   * `standing-unknown` 503 names who did not answer, `not-cleared` 409 who said no.
   */
  async ask(caller: Caller, of: OfCase, refuse: (tx: Tx, standing: CaseStanding, now: Date) => Promise<unknown>): Promise<Standing> {
    const { standing, now, found } = await this.cases.look(caller, of, async (tx, read, at) => {
      await refuse(tx, read, at);
      const departing = of.right === 'return.depart';
      const heard = departing ? await heardConditions(tx, read.returnId, read.partyId) : [];
      return { related: await this.related.of(tx, read.caseRef), heardConditions: heard, departing };
    });
    const about = standingQuestion(standing);
    if (about === null || !(await this.ageing.isUpToDate(standing))) throw notCleared([{ code: 'G-02', guard: 'G-02' }]);
    const answers = await this.answers(about, found);
    const silent = silentServices(answers);
    const obstacles = standingObstacles(answers);
    if (silent.length + obstacles.length === 0) return { about, ...answers };
    const said = obstacles.length > 0 ? 'no' : 'silent';
    await this.tell(caller, standing, now, said, [...silent, ...obstacles.map(({ service }) => service)]);
    if (obstacles.length > 0) throw notCleared(obstacles);
    throw new Problem('standing-unknown', 503, 'Nobody could say now whether review and support still stand. Try again later.', {
      services: silent,
    });
  }

  /** Inside the transaction: the answers must be about what is on record now. */
  requireAbout(live: Standing, standing: CaseStanding): void {
    if (!isAbout(live, standingQuestion(standing))) throw notCleared([{ code: 'G-10', guard: 'G-10', reasons: ['changed-since-asked'] }]);
  }

  private async answers(
    { caseRef, revision, reviewId, confirmationIds, declined }: StandingQuestion,
    found: Pick<SupportStandingQuestion, 'related' | 'heardConditions' | 'departing'>,
  ): Promise<Pick<Standing, 'riskReview' | 'support'>> {
    const [riskReview, support] = await Promise.all([
      this.answer(messageOf(RiskReviewStandingQuestion, { caseRef, revision, reviewId })),
      this.answer(
        messageOf(SupportStandingQuestion, { caseRef, revision, confirmationIds: [...confirmationIds], declined: [...declined], ...found }),
      ),
    ]);
    return { riskReview, support };
  }

  private async answer(question: object): Promise<Answered> {
    try {
      return await this.client.ask(question, StandingAnswer, { timeoutMs: ANSWER_WITHIN_MS });
    } catch {
      return 'no-answer'; // whatever went wrong, nobody said that it stands; the client counts and traces it
    }
  }

  /** AL-06: a refusal that no officer can mend is told to those who can: once a day for the same answers, however often it is tried. */
  private async tell(caller: Caller, standing: CaseStanding, at: Date, said: 'no' | 'silent', services: readonly string[]): Promise<void> {
    await this.transactions.run(caller, (tx) =>
      this.outbox.add(tx, [raised('AL-06', standing, { at, subject: `${dayOf(at)}.${said}`, reasons: ['G-10', ...new Set(services)] })]),
    );
  }
}
