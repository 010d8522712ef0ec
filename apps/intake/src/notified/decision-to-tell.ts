import type { CaseStanding } from '../planned-return/case-standing.js';

export interface Told {
  readonly revision: number;
  readonly attempt: number;
  readonly outcome: 'approve' | 'refuse';
  readonly signedAt: Date;
}

/** The decision there is something to tell about: the one the newest approval goes back to, or the refusal of this revision. */
export function decisionToTell({ approval, decisions, revision, closedAt }: CaseStanding): Told | null {
  const refusals = decisions.filter(({ outcome }) => outcome === 'refuse');
  // A consent that is taken back revises a closed case too; its last decision stays what it was.
  const last = closedAt === null ? revision : Math.max(approval?.decisionRevision ?? 0, ...refusals.map((each) => each.revision));
  const refusal = refusals.find((each) => each.revision === last);
  if (refusal !== undefined) return { revision: last, attempt: refusal.attempt, outcome: 'refuse', signedAt: refusal.decidedAt };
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
