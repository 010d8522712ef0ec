import type { Clearance } from '../clearance/clearance.js';
import type { ApprovalStatus } from '../state/approval-status.js';
import type { Approval, CaseSnapshot, Decision } from '../state/case-snapshot.js';
import { hasHousingChangedSince } from '../projections/support/partner-change.js';
import { baseCode, codesToAnswer, openAdvisories } from './decision-answers.js';
import type { SigningStep } from './required-signatures.js';
import { countersignableFirst, decisionWeight, signatureObstacles, signaturesOf } from './signature-obstacles.js';
import type { SignatureObstacle } from './signature-obstacles.js';

/**
 * Why a decision no longer supports an approval. The case then needs a new decision, because reconfirmation covers only what was decided.
 */
export interface OutdatedDecision {
  /** Signatures that the case now requires but lacks. */
  readonly signatures: readonly SignatureObstacle[];
  /**
   * Changes since the decision: changed facts (except additive revisions), changed services or housing, a later refusal, or new points that
   * the decision must address.
   */
  readonly changes: readonly (
    | 'revised-since-decision'
    | 'services-changed'
    | 'housed-elsewhere'
    | 'refused-since-decision'
    | 'unanswered'
  )[];
}

/**
 * Returns whether the return was refused after these signatures. The signatures stay invalid even if an additive revision or a retraction
 * reopens the case.
 */
function isRefusedSince({ lastRefusedAt }: CaseSnapshot, signatures: readonly Decision[]): boolean {
  const signedAt = Math.max(0, ...signatures.map(({ decidedAt }) => decidedAt.getTime()));
  return lastRefusedAt !== null && lastRefusedAt.getTime() > signedAt;
}

/** Returns whether an approval would now have to address a point that these signatures did not address. */
function isUnanswered(snapshot: CaseSnapshot, signatures: readonly Decision[], cleared: Clearance): boolean {
  const { review } = snapshot;
  const answered = signatures.flatMap((signature) => signature.answered.map(baseCode));
  return review !== null && codesToAnswer(openAdvisories(cleared), review, false, snapshot).some((code) => !answered.includes(code));
}

export function outdatedDecision(snapshot: CaseSnapshot, approval: Approval, cleared: Clearance): OutdatedDecision {
  const { supportRequest } = snapshot;
  const same = [...(supportRequest?.services ?? [])].sort().join() === [...approval.requiredServices].sort().join();
  const signatures = signaturesOf(snapshot, approval.decisionRevision, approval.attempt);
  const weight = decisionWeight(snapshot, approval.decisionRevision);
  const isRevised = approval.decisionRevision < snapshot.additiveSince && approval.suspension?.isAsDecided !== true;
  return {
    // A signer with a conflicting role voids the signatures, as a retraction would. The database guard rejects reconfirmation.
    signatures: signatureObstacles(approval.suspension?.hasBarredSigner === true ? [] : signatures, weight),
    changes: [
      ...(isRevised ? (['revised-since-decision'] as const) : []),
      ...(supportRequest !== null && !same ? (['services-changed'] as const) : []),
      ...(signatures.some((signature) => hasHousingChangedSince(snapshot, signature)) ? (['housed-elsewhere'] as const) : []),
      ...(isRefusedSince(snapshot, signatures) ? (['refused-since-decision'] as const) : []),
      ...(isUnanswered(snapshot, signatures, cleared) ? (['unanswered'] as const) : []),
    ],
  };
}

/** Returns the next signing step once nothing blocks the case: a pending second signature, a reconfirmation, or a new first signature. */
export function nextSignature(
  snapshot: CaseSnapshot,
  { approval, clearance }: { readonly approval: Pick<ApprovalStatus, 'is'>; readonly clearance: Clearance },
  at: Date,
): SigningStep {
  if (countersignableFirst(snapshot, at) !== null) return 'second';
  if (approval.is !== 'suspended' || snapshot.approval === null) return 'first';
  const { signatures, changes } = outdatedDecision(snapshot, snapshot.approval, clearance);
  return signatures.length + changes.length === 0 ? 'reconfirmation' : 'first';
}
