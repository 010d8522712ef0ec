import type { Clearance } from '../../case/clearance/clearance.js';
import { failing, runGuards } from '../../case/clearance/guard-table.js';
import type { GuardObstacle } from '../../case/clearance/guard-table.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { isHousedElsewhereSince } from '../../case/projections/support/partner-change.js';
import type { ConsentObstacle } from '../../case/approval-rules/cooling-off.js';
import { outdatedDecision } from '../../case/approval-rules/next-signature.js';
import type { Outdated } from '../../case/approval-rules/next-signature.js';
import { signerRefusal } from './listed-obstacles.js';
import { entitledTo, signatureRefusals } from '../../case/approval-rules/required-signatures.js';
import type { OtherSides, Signing, SigningStep } from '../../case/approval-rules/required-signatures.js';
import { decisionWeight, hasLapsed, pendingFirst } from '../../case/approval-rules/signature-obstacles.js';
import { activeRefusal } from '../../case/approval-rules/active-refusal.js';

/** Closed, withdrawn, on the way, refused for this revision: nothing is approved. */
function caseObstacles(standing: CaseSnapshot): GuardObstacle[] {
  const about = [
    ...(standing.submittedAt === null ? ['draft'] : []),
    ...(standing.closedAt !== null ? ['closed'] : []),
    ...(standing.withdrawnAt !== null ? ['withdrawn'] : []),
    ...(standing.departure !== null ? ['departed'] : []),
    ...(activeRefusal(standing) === undefined ? [] : ['refused']),
  ];
  return failing('case', about);
}

/** Who is about to sign, and who must not be the same person. */
export interface SigningNow extends Signing, OtherSides {
  readonly step: SigningStep;
  /** Accounts behind EV-34: a senior note does not answer for its author's own proposal. */
  readonly noteAuthors: readonly string[];
  /** The signer held a conflicting role through a linked account or a deputy. */
  readonly hasConflictingRole: boolean;
  /** What the persons' consents, on any of their cases, say against the return. */
  readonly consent: readonly ConsentObstacle[];
}

/** G-01 for one signature, before it is given. */
function signingObstacles(standing: CaseSnapshot, signing: SigningNow, at: Date): GuardObstacle[] {
  const weight = decisionWeight(standing);
  const pending = pendingFirst(standing);
  const signedBy = signing.step === 'second' && pending !== null ? [pending.first.decidedBy] : [];
  const about: string[] = [...signatureRefusals(signing, signing.step === 'second' ? 'second' : 'first', weight, { ...signing, signedBy })];
  if (signing.step === 'first' && signing.noteAuthors.includes(signing.userId)) about.push('note-author-decides');
  if (signing.step === 'second') {
    if (pending === null) about.push('first-missing');
    else {
      if (hasLapsed(pending, at)) about.push('T-06');
      if (pending.first.outcomeDigest !== standing.review?.outcomeDigest) about.push('outcome-changed');
      if (isHousedElsewhereSince(standing, pending.first)) about.push('housed-elsewhere');
      if (pending.first.isBarred === true) about.push('separation-of-duties');
    }
  }
  return failing('G-01', about);
}

/** G-01 for a re-confirmation: the signer is entitled at this level, and the original signatures still suffice. */
function reconfirmerObstacles(standing: CaseSnapshot, signing: SigningNow, { signatures }: Outdated): GuardObstacle[] {
  const about: string[] = [];
  if (!entitledTo('reconfirmation', decisionWeight(standing)).some((role) => signing.roles.includes(role))) about.push('role-not-entitled');
  if (signing.assessors.includes(signing.userId)) about.push('assessor-decides');
  if (signing.resolvers.includes(signing.userId)) about.push('resolver-decides');
  if (signing.freers.includes(signing.userId)) about.push('freer-decides');
  return failing('G-01', [...about, ...signatures]);
}

/** Everything that blocks this signature or re-confirmation, by the guard table. The database checks it again when the row is written. */
export function approvalObstacles(standing: CaseSnapshot, cleared: Clearance, signing: SigningNow, at: Date): GuardObstacle[] {
  const shared = {
    caseIsOpen: () => caseObstacles(standing),
    clearance: () => cleared.obstacles,
    // Reported only if no more specific reason already excludes the signer.
    noConflictingRole: (found: readonly GuardObstacle[]) =>
      failing('G-01', signing.hasConflictingRole && signerRefusal(found) === null ? ['other-side'] : []),
    // SG-23 is reported once.
    consent: (found: readonly GuardObstacle[]) =>
      signing.consent.filter(({ guard }) => guard !== 'G-04' || !found.some(({ about }) => about.includes('SG-23'))),
  };
  if (signing.step !== 'reconfirmation')
    return runGuards(signing.step, { ...shared, signerMaySign: () => signingObstacles(standing, signing, at) });
  if (standing.approval === null) return failing('case', ['never-approved']);
  const outdated = outdatedDecision(standing, standing.approval, cleared);
  return runGuards('reconfirmation', {
    ...shared,
    signerMayReconfirm: () => reconfirmerObstacles(standing, signing, outdated),
    decisionStillApplies: () => failing('case', outdated.changes),
  });
}
