import type { Clearance, GuardCode } from '../clearance/clearance.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { isHousedElsewhereSince } from '../support/another-partner.js';
import { outdatedDecision } from './next-signature.js';
import { entitledTo, signatureRefusals } from './required-signatures.js';
import type { OtherSides, Signing } from './required-signatures.js';
import { decisionWeight, hasLapsed, pendingFirst } from './signature-obstacles.js';
import { standingRefusal } from './standing-refusal.js';

/** Why a decision cannot be an approval: a failing guard, or the case itself (`ended`, `refused`). */
export interface DecisionObstacle {
  readonly guard: GuardCode | 'case';
  readonly about: readonly string[];
}

/** Closed, withdrawn, on the way, refused for this revision: nothing is approved. */
function caseObstacles(standing: CaseStanding): DecisionObstacle[] {
  const about = [
    ...(standing.submittedAt === null ? ['draft'] : []),
    ...(standing.closedAt !== null ? ['closed'] : []),
    ...(standing.withdrawnAt !== null ? ['withdrawn'] : []),
    ...(standing.departure !== null ? ['departed'] : []),
    ...(standingRefusal(standing) === undefined ? [] : ['refused']),
  ];
  return about.length === 0 ? [] : [{ guard: 'case', about }];
}

/** Who is about to sign, and who must not be the same person. */
export interface SigningNow extends Signing, OtherSides {
  readonly step: 'first' | 'second';
  /** Accounts behind EV-34: a senior note does not answer for its author's own proposal. */
  readonly noteAuthors: readonly string[];
}

/** G-01 for one signature, before it is given. */
function signingObstacles(standing: CaseStanding, signing: SigningNow, at: Date): DecisionObstacle[] {
  const weight = decisionWeight(standing);
  const pending = pendingFirst(standing);
  const signedBy = signing.step === 'second' && pending !== null ? [pending.first.decidedBy] : [];
  const about: string[] = [...signatureRefusals(signing, signing.step, weight, { ...signing, signedBy })];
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
  return about.length === 0 ? [] : [{ guard: 'G-01', about: [...new Set(about)] }];
}

/**
 * Everything that stands between this signature and an approval (domain reference 3.2, G-01 to G-09). G-10, the live answers, was
 * asked before the transaction; the database guard judges all of it once more when the row is written.
 */
export function approvalObstacles(standing: CaseStanding, cleared: Clearance, signing: SigningNow, at: Date): DecisionObstacle[] {
  return [...caseObstacles(standing), ...signingObstacles(standing, signing, at), ...cleared.obstacles];
}

/**
 * What stands between a suspended approval and its re-confirmation (domain reference 3.4): G-01 to G-09 hold again, the decision
 * speaks of these facts (additive revisions aside) and these services, and whoever re-confirms is entitled at this level.
 */
export function reconfirmationObstacles(standing: CaseStanding, cleared: Clearance, confirming: Signing & OtherSides): DecisionObstacle[] {
  const { approval } = standing;
  if (approval === null) return [{ guard: 'case', about: ['never-approved'] }];
  const { signatures, changes } = outdatedDecision(standing, approval, cleared);
  const about: string[] = [];
  if (!entitledTo('reconfirmation', decisionWeight(standing)).some((role) => confirming.roles.includes(role)))
    about.push('role-not-entitled');
  if (confirming.assessors.includes(confirming.userId)) about.push('assessor-decides');
  if (confirming.resolvers.includes(confirming.userId)) about.push('resolver-decides');
  if (confirming.freers.includes(confirming.userId)) about.push('freer-decides');
  about.push(...signatures);
  return [
    ...caseObstacles(standing),
    ...(about.length === 0 ? [] : [{ guard: 'G-01', about: [...new Set(about)] } as const]),
    ...(changes.length === 0 ? [] : [{ guard: 'case', about: changes } as const]),
    ...cleared.obstacles,
  ];
}
