import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, Problem } from '@safeguard/platform';
import { actTimeRefusal } from '../../case/act/act-time.js';
import { ActService } from '../../case/act/act.service.js';
import type { NewAct } from '../../case/act/act.service.js';
import { clearedAlert, raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import type { AfterRefusal, CaseSnapshot } from '../../case/state/case-snapshot.js';
import { endOf } from '../../case/state/return-state.js';
import type { ProtectionOutcomeDto, UnreachableDto } from './after-refusal.dto.js';
import { hadProtectionOutcome } from './after-refusal.queries.js';

const right = 'return.after-refusal';
type Recorded = { readonly actId: string } & CaseAnswer;

const nothingAwaited = (detail: string): Problem => new Problem('nothing-awaited', 409, detail);

function requireRefusal(snapshot: CaseSnapshot): AfterRefusal {
  if (snapshot.afterRefusal === undefined || endOf(snapshot) === 'closed')
    throw nothingAwaited('This step is possible only on a refused case that is not closed.');
  return snapshot.afterRefusal;
}

function requireValidAttempts(times: readonly Date[], refusedAt: Date, now: Date): void {
  const notBefore = { at: refusedAt, what: 'the decision' };
  const problems = times.flatMap((at, index) => {
    const isRepeated = times.slice(0, index).some((earlier) => earlier.getTime() === at.getTime());
    const refusal = isRepeated
      ? { rule: 'array-unique', detail: 'must differ from the other attempts' }
      : actTimeRefusal(at, now, notBefore);
    return refusal === null ? [] : [{ pointer: `#/attempts/${String(index)}/at`, ...refusal }];
  });
  if (problems.length > 0) throw new FieldProblems(problems);
}

/** Records how the duties to the person end after a refusal (docs/concepts/decisions.md#refusals). */
@Injectable()
export class AfterRefusalService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
  ) {}

  /** A refusal without a referral needs no outcome, but may have one. Throws `nothing-awaited` (409). */
  recordOutcome(caller: Caller, caseRef: string, revision: number, dto: ProtectionOutcomeDto): Promise<Recorded> {
    return this.cases.perform(caller, { caseRef, revision, right }, async (tx, snapshot, now) => {
      const { outcome, reasons } = dto;
      if (requireRefusal(snapshot).outcome !== null)
        throw nothingAwaited('An outcome is already recorded. To correct it, retract that entry first.');
      const isCorrection = await hadProtectionOutcome(tx, snapshot.returnId, requireRefusal(snapshot).refusalActId);
      const act = { kind: 'record-protection', caller, right, details: dto, payload: { outcome } } as const;
      const actId = await this.record(tx, snapshot, { ...act, ...(reasons != null && { reasons }) }, { outcome });
      const raised = { at: now, subject: subjectOf(actId), reasons: [isCorrection ? 'protection-corrected' : 'protection-recorded'] };
      const { isReferred, refusalActId } = requireRefusal(snapshot);
      const referralEnd = isReferred ? [clearedAlert('AL-65', snapshot, now, subjectOf(refusalActId))] : [];
      return { result: { actId }, alerts: [...referralEnd, raisedAlert('AL-134', snapshot, raised)] };
    });
  }

  /** Alerts the lawyer and the monitors, because the attempts rest on one officer's statement. Throws `nothing-awaited` (409). */
  recordUnreachable(caller: Caller, caseRef: string, revision: number, dto: UnreachableDto): Promise<Recorded> {
    return this.cases.perform(caller, { caseRef, revision, right }, async (tx, snapshot, now) => {
      const { isNotified, failedAttempts, refusedAt } = requireRefusal(snapshot);
      if (isNotified || failedAttempts !== null)
        throw nothingAwaited('The person is already notified, or already recorded as impossible to reach.');
      const attempts = dto.attempts.map(({ at, way }) => ({ at: new Date(at), way }));
      const times = attempts.map(({ at }) => at);
      requireValidAttempts(times, refusedAt, now);
      const { reasons } = dto;
      const act = { kind: 'record-unreachable', caller, right, details: dto, ...(reasons != null && { reasons }) } as const;
      const actId = await this.record(tx, snapshot, act, { outcome: 'unreachable', attempts: JSON.stringify(attempts) });
      return { result: { actId }, alerts: [raisedAlert('AL-135', snapshot, { at: now, subject: subjectOf(actId) })] };
    });
  }

  private async record(tx: Tx, snapshot: CaseSnapshot, act: NewAct, row: Readonly<Record<string, string>>): Promise<string> {
    const recorded = await this.acts.record(tx, snapshot, act);
    await this.acts.effect(tx, snapshot, recorded, 'refusal_outcome', {
      ...row,
      refusal_act_id: requireRefusal(snapshot).refusalActId,
      happened_at: recorded.happenedAt,
      recorded_at: recorded.recordedAt,
    });
    return recorded.actId;
  }
}
