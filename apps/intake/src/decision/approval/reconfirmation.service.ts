import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { answerKey, rememberAnswers, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId, Problem, problemOf } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer, CaseTarget, ActionResult } from '../../case/act/case-act.service.js';
import type { Approval, CaseSnapshot, Review } from '../../case/state/case-snapshot.js';
import { deriveState } from '../../case/state/return-state.js';
import type { ReconfirmationDto, ReconfirmationsDto, ReconfirmedReturnDto } from './decision.dto.js';
import { answeredItem } from './decision.queries.js';
import { approvedAnnouncement } from './decision.service.js';
import { notCleared, requireNoObstacles } from './not-cleared.service.js';
import { obstaclesToSigning } from './signing.service.js';
import { FreshnessService } from './freshness.service.js';

export interface Reconfirmed {
  readonly actId: string;
}

export type BulkItemResult =
  | ({ readonly outcome: 'reconfirmed' } & Reconfirmed & CaseAnswer)
  | { readonly outcome: 'refused'; readonly caseRef: string; readonly problem: Record<string, unknown> };

interface Suspended {
  readonly approval: Approval;
  readonly review: Review;
}

/**
 * Reconfirms suspended approvals. A suspension never ends automatically: an authorised user must state, with reasons, that the decision is
 * still valid (docs/concepts/lifecycle.md#states).
 */
@Injectable()
export class ReconfirmationService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly freshness: FreshnessService,
    private readonly transactions: Transactions,
  ) {}

  /**
   * Throws `not-suspended` (409), `not-cleared` (409, also when a new decision is required), `not-entitled` or `separation-of-duties`
   * (403), or `standing-unknown` (503).
   */
  async reconfirm(caller: Caller, caseRef: string, revision: number, dto: ReconfirmationDto): Promise<Reconfirmed & CaseAnswer> {
    const target = { caseRef, revision, readMarks: dto.readMarks, right: 'return.reconfirm' } as const;
    return this.cases.perform(caller, target, await this.prepareReconfirmation(caller, target, dto));
  }

  /** Checks each return separately, so that one rejection does not affect the others. The response lists every outcome. */
  async reconfirmMany(caller: Caller, dto: ReconfirmationsDto): Promise<{ readonly returns: BulkItemResult[] }> {
    const returns: BulkItemResult[] = [];
    for (const each of dto.returns) returns.push(await this.reconfirmItem(caller, each));
    return this.transactions.answer(caller, () => Promise.resolve({ returns }));
  }

  /**
   * Reconfirms one return in its own transaction and stores the result under the request's idempotency key. A repeated request gets that
   * result, even if the approval has been suspended again.
   */
  private async reconfirmItem(caller: Caller, { caseRef, revision, readMarks, reasons }: ReconfirmedReturnDto): Promise<BulkItemResult> {
    const target = { caseRef, revision, readMarks, right: 'return.reconfirm' } as const;
    const request = answerKey();
    const item = request === undefined ? undefined : { ...request, key: `${request.key}#${caseRef}`, remembered: false };
    const findStoredAnswer = (): Promise<BulkItemResult | undefined> =>
      item === undefined ? Promise.resolve(undefined) : this.transactions.run(caller, (tx) => answeredItem<BulkItemResult>(tx, item));
    const earlier = await findStoredAnswer();
    if (earlier !== undefined) return earlier;
    try {
      const prepareReconfirmation = await this.prepareReconfirmation(caller, target, { reasons });
      const reconfirm = async (tx: Tx): Promise<BulkItemResult> => {
        const answer: BulkItemResult = {
          outcome: 'reconfirmed',
          ...(await this.cases.performWithin(tx, caller, target, prepareReconfirmation)),
        };
        if (item !== undefined) await rememberAnswers(tx, [{ key: item, answer }]);
        return answer;
      };
      return await this.cases.withKeys(caller, target, () => this.transactions.run(caller, reconfirm));
    } catch (error) {
      const meanwhile = await findStoredAnswer(); // A concurrent duplicate of this request may have finished first.
      if (meanwhile !== undefined) return meanwhile;
      const problem = problemOf(error);
      // A rejection by a database guard affects only this return. Any other failure fails the whole request, so that the client retries.
      if (!(error instanceof Problem) && problem.status >= 500) throw error;
      return { outcome: 'refused', caseRef, problem: problem.toBody(undefined) };
    }
  }

  private async prepareReconfirmation(
    caller: Caller,
    target: CaseTarget,
    dto: ReconfirmationDto,
  ): Promise<(tx: Tx, snapshot: CaseSnapshot, now: Date) => Promise<ActionResult<Reconfirmed>>> {
    const refuse = (tx: Tx, snapshot: CaseSnapshot, now: Date) => requireReconfirmable(tx, snapshot, caller, now);
    const live = await this.freshness.ask(caller, target, refuse);
    return async (tx, snapshot, now) => {
      const { approval, review } = await refuse(tx, snapshot, now);
      this.freshness.requireCurrent(live, snapshot);
      const recorded = await this.acts.record(tx, snapshot, {
        kind: 'reconfirm',
        caller,
        right: 'return.reconfirm',
        reasons: dto.reasons,
        logged: { signed: { attempt: approval.attempt, reviewId: review.reviewId, outcomeDigest: review.outcomeDigest, approves: true } },
        ...(dto.document === undefined ? {} : { details: { document: dto.document } }),
      });
      await this.acts.effect(tx, snapshot, recorded, 'approval', {
        approval_id: newId(),
        kind: 'reconfirmed',
        revision: snapshot.revision,
        attempt: approval.attempt,
        review_id: review.reviewId,
        outcome_digest: review.outcomeDigest,
        continues: approval.approvalId,
        confirmed_by: caller.userId,
        confirmed_role: recorded.role,
      });
      return { result: { actId: recorded.actId }, announcements: [approvedAnnouncement(snapshot, review)] };
    };
  }
}

/** Returns the suspended approval and the review it would rely on. Throws if it cannot be reconfirmed. */
async function requireReconfirmable(tx: Tx, snapshot: CaseSnapshot, caller: Caller, now: Date): Promise<Suspended> {
  const derived = deriveState(snapshot, now);
  const { state, clearance } = derived;
  const { approval, review } = snapshot;
  if (state !== 'suspended' || approval === null)
    throw new Problem('not-suspended', 409, 'This return has no suspended approval.', { state });
  requireNoObstacles(await obstaclesToSigning(tx, caller, snapshot, derived, 'reconfirmation', now), clearance);
  if (review === null) throw notCleared([{ code: 'G-02', guard: 'G-02' }]);
  return { approval, review };
}
