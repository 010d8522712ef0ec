import { Injectable } from '@nestjs/common';
import { dayOf, StandingAnswer } from '@safeguard/contracts';
import type { RiskReviewStandingQuestion } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { JudgementService } from './judgement.service.js';
import { judge } from './made-review.js';
import type { Judgement } from './made-review.js';
import { inputsOf } from './renewal.queries.js';
import type { ReviewCase } from './review-case.js';
import { expireReview, reopenForReview, standingRow } from './review.queries.js';
import type { RelyingRow } from './review.queries.js';
import { whyNotStanding } from './standing-answer.js';

const OUTDATED = new Set(['profile-changed', 'rulebook-changed', 'review-expired']);

/** Answers "does this review still stand?" from what is committed at the moment of the question. */
@Injectable()
export class StandingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly judgements: JudgementService,
    private readonly clock: Clock,
  ) {}

  async answer(question: RiskReviewStandingQuestion): Promise<StandingAnswer> {
    const reasons = await this.transactions.byKey.run(SYSTEM, async (tx) => {
      const today = dayOf(this.clock.now());
      const row = await standingRow(tx, question.caseRef, question.reviewId);
      if (row === undefined) return ['review-unknown'];
      const judgement = (await this.judgements.of(tx, [row])).at(row, today);
      const isBorneOut = await this.isBorneOut(tx, row, judgement);
      const isProfileSame = row.profileVersion === judgement.profileVersion && row.routeCrisis === judgement.routeCrisis;
      const isOutcomeSame = isBorneOut || isProfileSame;
      const why = whyNotStanding(row, question, { isOutcomeSame, rulebookDigest: judgement.rulebook.digest, today });
      if (why.some((reason) => OUTDATED.has(reason))) await reopenForReview(tx, question.caseRef, today);
      if (why.length > 0 || isBorneOut) return why;
      // Nothing has changed by which a sweep would find it.
      await expireReview(tx, question.caseRef, today);
      await reopenForReview(tx, question.caseRef, today);
      return ['review-expired'];
    });
    return Object.assign(new StandingAnswer(), { stands: reasons.length === 0, reasons });
  }

  /** Her own file is judged here and now: nobody waits for its turn, and nobody leaves on a verdict that was only shared with it. */
  private async isBorneOut(tx: Tx, row: RelyingRow, judgement: Judgement): Promise<boolean> {
    const input = (await inputsOf(tx, [row])).get(row.caseRef);
    try {
      return input !== undefined && judge(JSON.parse(input) as ReviewCase, judgement).outcomeDigest === row.newestDigest;
    } catch {
      return false; // a file that cannot be read says nothing in favour of a return
    }
  }
}
