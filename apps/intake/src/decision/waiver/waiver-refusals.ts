import type { EvidenceRecord } from '@safeguard/contracts';
import { isWaivable } from '../../case/projections/risk-review/reviewed-safeguards.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { OpenSafeguard } from '../../case/clearance/open-safeguards.js';
import { isUndisputed } from '../../person/facts/derived-facts.js';
import { evidenceForPlan } from '../../registration/evidence/evidence-on-file.js';
import { principalEvidence } from '../../registration/evidence/principal-evidence.js';
import type { CaseFile } from '../../registration/revision/next-revision.js';

/**
 * Filters the named records to those that prove the principal's counselling (EV-13) for this destination and have no later adverse finding.
 */
export function counsellingOf(file: CaseFile, named: readonly string[]): EvidenceRecord[] {
  const relevant = file.evidence.filter(
    ({ evidenceId, outcome }) => named.some((id) => id.toLowerCase() === evidenceId) || outcome === 'adverse',
  );
  const evidence = evidenceForPlan({ ...file, evidence: relevant }, []);
  return principalEvidence('EV-13', evidence, file).filter(
    (record) => record.basis !== 'stated' && isUndisputed(record, { ...file, evidence }),
  );
}

export type WaiverRefusal =
  | 'not-liftable'
  | 'not-own-wish'
  | 'SG-23'
  | 'not-open'
  | 'effect-strengthened'
  | 'finding-since'
  | 'counselling-not-on-file'
  | 'counselling-not-second';

/**
 * Whether an adverse finding on the safeguard was recorded after a waiver signature. The person must then be counselled on the finding,
 * which creates a revision on which the safeguard can be waived again.
 */
export const hasFindingSinceWaiver = ({ lifts, revision }: CaseSnapshot, safeguard: string): boolean =>
  lifts.some((lift) => lift.safeguard === safeguard && lift.revision === revision && lift.overtaken);

/** Returns which waiver signature comes next, or null if no counselling evidence could make this safeguard waivable. */
export function nextWaiverSignature(
  snapshot: CaseSnapshot,
  safeguard: string,
  open: readonly OpenSafeguard[],
): 'first' | 'second' | 'overtaken' | null {
  if (hasFindingSinceWaiver(snapshot, safeguard)) return 'overtaken';
  const refusals = waiverRefusals(snapshot, safeguard, open, [], '');
  if (refusals.some((refusal) => !refusal.startsWith('counselling-'))) return null;
  return snapshot.lifts.some((lift) => lift.safeguard === safeguard && lift.revision === snapshot.revision) ? 'second' : 'first';
}

/**
 * Returns the reasons why this safeguard cannot be waived now (docs/concepts/decisions.md#waivers). A waiver needs an open, waivable (L1)
 * safeguard and a voluntary return with informed consent (SG-23). It also needs two independent counselling sessions on different days. A
 * safeguard that an overlay made stronger than `blocks` cannot be waived.
 */
export function waiverRefusals(
  snapshot: CaseSnapshot,
  safeguard: string,
  open: readonly OpenSafeguard[],
  counselling: readonly EvidenceRecord[],
  today: string,
): WaiverRefusal[] {
  const { current, review } = snapshot;
  const found = open.find(({ code }) => code === safeguard);
  const valid = counselling.filter(({ validFrom, validUntil }) => validFrom <= today && (validUntil === null || validUntil >= today));
  return [
    ...(isWaivable(safeguard) ? [] : (['not-liftable'] as const)),
    ...(current?.ownWish === true ? [] : (['not-own-wish'] as const)),
    ...(review?.safeguards.met.includes('SG-23') === true ? [] : (['SG-23'] as const)),
    ...(found === undefined ? (['not-open'] as const) : []),
    ...(found !== undefined && found.effect !== 'blocks' ? (['effect-strengthened'] as const) : []),
    ...(hasFindingSinceWaiver(snapshot, safeguard) ? (['finding-since'] as const) : []),
    ...(valid.length >= 2 ? [] : (['counselling-not-on-file'] as const)),
    ...(new Set(valid.map(({ validFrom }) => validFrom)).size >= 2 ? [] : (['counselling-not-second'] as const)),
  ];
}
