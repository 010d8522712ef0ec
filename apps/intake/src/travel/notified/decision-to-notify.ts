import { activeRefusal } from '../../case/approval-rules/active-refusal.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';

export interface Told {
  readonly revision: number;
  readonly attempt: number;
  readonly outcome: 'approve' | 'refuse';
  readonly signedAt: Date;
}

/** The decision there is something to tell about: the one the newest approval goes back to, or the refusal that stands. */
export function decisionToTell(standing: CaseSnapshot): Told | null {
  const { approval, decisions, closedAt } = standing;
  const refusals = decisions.filter(({ outcome }) => outcome === 'refuse');
  // A consent that is taken back revises a closed case too; its last decision stays what it was.
  const last = Math.max(approval?.decisionRevision ?? 0, ...refusals.map((each) => each.revision));
  const refusal = closedAt === null ? activeRefusal(standing) : refusals.find((each) => each.revision === last);
  if (refusal !== undefined)
    return { revision: refusal.revision, attempt: refusal.attempt, outcome: 'refuse', signedAt: refusal.decidedAt };
  if (approval === null) return null;
  const { decisionRevision, attempt } = approval;
  // Refused since, and open again: the approval was overruled, and the next decision is still to come.
  if (refusals.some((each) => each.revision >= decisionRevision)) return null;
  const signatures = decisions.filter(
    (decision) => decision.revision === decisionRevision && decision.attempt === attempt && decision.outcome === 'approve',
  );
  const signedAt = signatures.map(({ decidedAt }) => decidedAt).sort((a, b) => b.getTime() - a.getTime())[0];
  return signedAt === undefined ? null : { revision: decisionRevision, attempt, outcome: 'approve', signedAt };
}
