import type { FactName } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import type { CaseFile, NextRevision } from '../revision/next-revision.js';
import type { Change } from '../revision/risk-indicator.service.js';
import { referralOwnedFacts } from './filled.js';

const keptByReferralProblem = (what: { facts: readonly FactName[] } | { evidenceIds: readonly string[] }): Problem =>
  new Problem('kept-by-referral', 409, 'Only the referral mechanism can change this. Send any other changes without it.', what);

/** Throws `kept-by-referral` (409) if a request changes a risk indicator, or removes a list item, that a referral filled in. */
export function refuseChangingReferralFacts({ file, patch }: Change, { after }: NextRevision): void {
  if (file.filled === undefined) return;
  const isStated = (name: FactName): boolean => name in patch.facts || patch.unknown.includes(name);
  const remaining = referralOwnedFacts(file.filled, after.facts);
  const facts = referralOwnedFacts(file.filled, file.facts).filter((name) => isStated(name) && !remaining.includes(name));
  if (facts.length > 0) throw keptByReferralProblem({ facts });
}

/**
 * Throws `kept-by-referral` (409) if a request retracts evidence that a referral filled in. Such evidence must be retracted in the
 * referral.
 */
export function refuseRetractingReferralEvidence({ filled }: CaseFile, retracts: readonly string[]): void {
  const evidenceIds = retracts.filter((evidenceId) => filled?.evidenceIds.includes(evidenceId));
  if (evidenceIds.length > 0) throw keptByReferralProblem({ evidenceIds });
}
