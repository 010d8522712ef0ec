import type { FactName } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import type { CaseFile, NextRevision } from '../revision/next-revision.js';
import type { Change } from '../revision/risk-indicator.service.js';
import { keptFacts } from './filled.js';

const kept = (what: { facts: readonly FactName[] } | { evidenceIds: readonly string[] }): Problem =>
  new Problem('kept-by-referral', 409, 'Only the referral mechanism can change this. Send any other changes without it.', what);

/** `kept-by-referral` 409: no request may change a warning, or remove a list item, that a referral filled. */
export function refuseChangingKept({ file, patch }: Change, { after }: NextRevision): void {
  if (file.filled === undefined) return;
  const isStated = (name: FactName): boolean => name in patch.facts || patch.unknown.includes(name);
  const remaining = keptFacts(file.filled, after.facts);
  const facts = keptFacts(file.filled, file.facts).filter((name) => isStated(name) && !remaining.includes(name));
  if (facts.length > 0) throw kept({ facts });
}

/** `kept-by-referral` 409: filled evidence is retracted in the referral. */
export function refuseRetractingKept({ filled }: CaseFile, retracts: readonly string[]): void {
  const evidenceIds = retracts.filter((evidenceId) => filled?.evidenceIds.includes(evidenceId));
  if (evidenceIds.length > 0) throw kept({ evidenceIds });
}
