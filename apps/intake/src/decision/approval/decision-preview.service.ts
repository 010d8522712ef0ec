import { Injectable } from '@nestjs/common';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { notFound, requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { ActText, EncryptedText } from '../../vault/identity-vault/encrypted-values.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { codesToAnswer, openAdvisories, QUESTION } from '../../case/approval-rules/decision-answers.js';
import type { DecisionOutlookView } from './decision-preview.dto.js';
import type { QuestionDto } from './decision.dto.js';
import { firstSignature, openQuestion, refusalsOf, unverifiedEvidence } from './decision.queries.js';
import { nextSignature } from '../../case/approval-rules/next-signature.js';
import { visibleObstacles } from './not-cleared.service.js';
import { countersignableFirst, pendingFirstSignature, secondSignatureReasons } from '../../case/approval-rules/signature-obstacles.js';
import { obstaclesToSigning } from './signing.service.js';

/** Previews a decision: its blocking conditions, the points to address, and what the first signer wrote. */
@Injectable()
export class DecisionPreviewService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Returns the preview for this caller. The read is audited. */
  async read(caller: Caller, caseRef: string): Promise<DecisionOutlookView> {
    const {
      returnId,
      written: signatureTexts,
      lasting: lastingTexts,
      viewWith,
    } = await this.transactions.run(caller, async (tx) => {
      const { returnId, authority, roles } = await requireVisibleCase(tx, caller, caseRef, 'return.read');
      const [snapshot] = await this.states.load(tx, [returnId]);
      if (snapshot === undefined) throw notFound();
      const now = this.clock.now();
      await recordAudit(
        tx,
        { action: 'return.read', caller, subject: caseRef, detail: { purpose: purposeOf(roles), what: 'decision' } },
        now,
      );
      const derived = deriveState(snapshot, now);
      const awaited = countersignableFirst(snapshot, now);
      const step = nextSignature(snapshot, derived, now);
      const question = await openQuestion(tx, returnId);
      const refusals = snapshot.lastRefusedAt === null ? [] : await refusalsOf(tx, returnId);
      const signed = awaited === null ? undefined : await firstSignature(tx, returnId, snapshot.revision, awaited.first.attempt);
      const readsReasons = isShown('timeline.reasons-of-decisions', roles);
      const signatureTexts: EncryptedText[] = readsReasons && signed !== undefined ? [signed] : [];
      const lastingTexts: EncryptedText[] = readsReasons ? [question ?? [], refusals].flat() : [];
      const isUnreadable = ({ sealed }: EncryptedText, { reasons }: ActText): boolean =>
        readsReasons && sealed !== null && reasons === undefined;
      const { review } = snapshot;
      const obstacles = visibleObstacles(await obstaclesToSigning(tx, caller, snapshot, derived, step, now), derived.clearance);
      const unverified = await unverifiedEvidence(tx, returnId);
      const viewWith = (textOf: (act: EncryptedText | null | undefined) => ActText): DecisionOutlookView => ({
        step,
        obstacles,
        secondSignatureFor: isShown('return.review', roles) ? secondSignatureReasons(snapshot) : [],
        unverifiedEvidence: unverified,
        toAnswer: review === null ? [] : codesToAnswer(openAdvisories(derived.clearance), review, question !== null, snapshot),
        first:
          awaited === null
            ? null
            : {
                signedBy: authority === caller.organisation ? awaited.first.decidedBy : null,
                signedAt: awaited.first.decidedAt.toISOString(),
                lapsesAt: awaited.lapsesAt.toISOString(),
                reasons: textOf(signed).reasons ?? null,
                answers: textOf(signed).answers ?? [],
              },
        question:
          question === null
            ? null
            : {
                text: textOf(question).reasons ?? null,
                unreadable: isUnreadable(question, textOf(question)),
                askedAt: question.askedAt.toISOString(),
              },
        refusals: refusals.map((refusal) => ({
          reasons: textOf(refusal).reasons ?? null,
          unreadable: isUnreadable(refusal, textOf(refusal)),
          refusedAt: refusal.refusedAt.toISOString(),
          retracted: refusal.retracted,
          referredForProtection: refusal.referredForProtection,
        })),
      });
      return { returnId, written: signatureTexts, lasting: lastingTexts, viewWith };
    });
    // Decryption happens after the transaction, so that the case is not locked during a call to the key service. Unreadable refusals and
    // questions are tolerated: they never lapse, so a lost key would otherwise block every decision.
    const texts = new Map([
      ...(await this.vault.decryptTexts(returnId, signatureTexts)),
      ...(await this.vault.decryptReadableTexts(returnId, lastingTexts)),
    ]);
    return viewWith((act) => texts.get(act?.actId ?? '') ?? {});
  }

  /**
   * Sends the proposal back. Its signature is retracted, and the next proposal must answer the question. Throws 409 `no-first-approval`.
   */
  sendBack(caller: Caller, caseRef: string, revision: number, dto: QuestionDto): Promise<{ readonly actId: string } & CaseAnswer> {
    return this.cases.perform(caller, { caseRef, revision, right: 'return.second-approve' }, async (tx, snapshot) => {
      const pending = pendingFirstSignature(snapshot);
      const signed = pending === null ? undefined : await firstSignature(tx, snapshot.returnId, snapshot.revision, pending.first.attempt);
      if (signed === undefined) throw new Problem('no-first-approval', 409, 'No first signature is awaiting a second.');
      const { actId } = await this.acts.record(tx, snapshot, {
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
