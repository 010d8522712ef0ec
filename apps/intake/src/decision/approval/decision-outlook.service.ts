import { Injectable } from '@nestjs/common';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { notFound, seenCase } from '../../case/act/roles-on-case.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { ActText, SealedText } from '../../vault/identity-vault/sealed-values.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { codesToAnswer, openAdvisories, QUESTION } from '../../case/approval-rules/decision-answers.js';
import type { DecisionOutlookView } from './decision-outlook.dto.js';
import type { QuestionDto } from './decision.dto.js';
import { firstSignature, openQuestion, refusalsOf, unverifiedEvidence } from './decision.queries.js';
import { nextSignature } from '../../case/approval-rules/next-signature.js';
import { toldObstacles } from './not-cleared.service.js';
import { awaitedFirst, pendingFirst, secondSignatureReasons } from '../../case/approval-rules/signature-obstacles.js';
import { obstaclesToSigning } from './signing.service.js';

/** What a decision would meet, before anybody takes it: why not, what it answers, what the other person wrote. */
@Injectable()
export class DecisionOutlookService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** For this caller, now. Looking is on record. */
  async read(caller: Caller, caseRef: string): Promise<DecisionOutlookView> {
    const { returnId, written, lasting, viewWith } = await this.transactions.run(caller, async (tx) => {
      const { returnId, authority, roles } = await seenCase(tx, caller, caseRef, 'return.read');
      const [standing] = await this.states.load(tx, [returnId]);
      if (standing === undefined) throw notFound();
      const now = this.clock.now();
      await recordAudit(
        tx,
        { action: 'return.read', caller, subject: caseRef, detail: { purpose: purposeOf(roles), what: 'decision' } },
        now,
      );
      const derived = deriveState(standing, now);
      const awaited = awaitedFirst(standing, now);
      const step = nextSignature(standing, derived, now);
      const question = await openQuestion(tx, returnId);
      const refusals = standing.lastRefusedAt === null ? [] : await refusalsOf(tx, returnId);
      const signed = awaited === null ? undefined : await firstSignature(tx, returnId, standing.revision, awaited.first.attempt);
      const readsReasons = isShown('timeline.reasons-of-decisions', roles);
      const written: SealedText[] = readsReasons && signed !== undefined ? [signed] : [];
      const lasting: SealedText[] = readsReasons ? [question ?? [], refusals].flat() : [];
      const isUnreadable = ({ sealed }: SealedText, { reasons }: ActText): boolean =>
        readsReasons && sealed !== null && reasons === undefined;
      const { review } = standing;
      const obstacles = toldObstacles(await obstaclesToSigning(tx, caller, standing, derived, step, now), derived.clearance);
      const unverified = await unverifiedEvidence(tx, returnId);
      const viewWith = (said: (act: SealedText | null | undefined) => ActText): DecisionOutlookView => ({
        step,
        obstacles,
        secondSignatureFor: isShown('return.review', roles) ? secondSignatureReasons(standing) : [],
        unverifiedEvidence: unverified,
        toAnswer: review === null ? [] : codesToAnswer(openAdvisories(derived.clearance), review, question !== null),
        first:
          awaited === null
            ? null
            : {
                signedBy: authority === caller.organisation ? awaited.first.decidedBy : null,
                signedAt: awaited.first.decidedAt.toISOString(),
                lapsesAt: awaited.lapsesAt.toISOString(),
                reasons: said(signed).reasons ?? null,
                answers: said(signed).answers ?? [],
              },
        question:
          question === null
            ? null
            : {
                text: said(question).reasons ?? null,
                unreadable: isUnreadable(question, said(question)),
                askedAt: question.askedAt.toISOString(),
              },
        refusals: refusals.map((refusal) => ({
          reasons: said(refusal).reasons ?? null,
          unreadable: isUnreadable(refusal, said(refusal)),
          refusedAt: refusal.refusedAt.toISOString(),
          retracted: refusal.retracted,
          referredForProtection: refusal.referredForProtection,
        })),
      });
      return { returnId, written, lasting, viewWith };
    });
    // After the transaction: the case is not locked while a key service thinks.
    // A refusal or a question never lapses: were its key lost, nobody could decide again.
    const texts = new Map([...(await this.vault.openTexts(returnId, written)), ...(await this.vault.openReadableTexts(returnId, lasting))]);
    return viewWith((act) => texts.get(act?.actId ?? '') ?? {});
  }

  /** The proposal goes back: its signature no longer counts, and the next one answers the question. `no-first-approval` 409. */
  sendBack(caller: Caller, caseRef: string, revision: number, dto: QuestionDto): Promise<{ readonly actId: string } & CaseAnswer> {
    return this.cases.perform(caller, { caseRef, revision, right: 'return.second-approve' }, async (tx, standing) => {
      const pending = pendingFirst(standing);
      const signed = pending === null ? undefined : await firstSignature(tx, standing.returnId, standing.revision, pending.first.attempt);
      if (signed === undefined) throw new Problem('no-first-approval', 409, 'No first signature is awaiting a second.');
      const { actId } = await this.acts.record(tx, standing, {
        kind: 'retract',
        caller,
        right: 'return.second-approve',
        reasons: dto.question,
        payload: { reason: QUESTION, act: 'approve' },
        retracts: signed.actId,
      });
      return { result: { actId } };
    });
  }
}
