import { activeRefusal } from '../../case/approval-rules/active-refusal.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';

export interface NotifiableDecision {
  readonly revision: number;
  readonly attempt: number;
  readonly outcome: 'approve' | 'refuse';
  readonly signedAt: Date;
}

/** Returns the decision that the person must be notified of: the active refusal, or the decision behind the newest approval. */
export function decisionToNotify(snapshot: CaseSnapshot): NotifiableDecision | null {
  const { approval, decisions, closedAt } = snapshot;
  const refusals = decisions.filter(({ outcome }) => outcome === 'refuse');
  // A closed case uses its last decision, because withdrawing consent still creates a revision after closing.
  const last = Math.max(approval?.decisionRevision ?? 0, ...refusals.map((each) => each.revision));
  const refusal = closedAt === null ? activeRefusal(snapshot) : refusals.find((each) => each.revision === last);
  if (refusal !== undefined)
    return { revision: refusal.revision, attempt: refusal.attempt, outcome: 'refuse', signedAt: refusal.decidedAt };
  if (approval === null) return null;
  const { decisionRevision, attempt } = approval;
  // The approval was overruled by a refusal and the case has reopened, so the next decision is still pending.
  if (refusals.some((each) => each.revision >= decisionRevision)) return null;
  const signatures = decisions.filter(
    (decision) => decision.revision === decisionRevision && decision.attempt === attempt && decision.outcome === 'approve',
  );
  const signedAt = signatures.map(({ decidedAt }) => decidedAt).sort((a, b) => b.getTime() - a.getTime())[0];
  return signedAt === undefined ? null : { revision: decisionRevision, attempt, outcome: 'approve', signedAt };
}
