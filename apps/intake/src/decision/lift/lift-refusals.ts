import type { EvidenceRecord } from '@safeguard/contracts';
import { isLiftable } from '../../case/projections/risk-review/reviewed-safeguards.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import type { OpenSafeguard } from '../../case/clearance/open-safeguards.js';
import { isUndisputed } from '../../person/facts/derived-facts.js';
import { papersForPlan } from '../../registration/evidence/evidence-on-file.js';
import { hers } from '../../registration/evidence/principal-evidence.js';
import type { CaseFile } from '../../registration/revision/next-revision.js';

/** Those of the named records that show her counselled (EV-13) on this destination, with nothing found against it since. */
export function counsellingOf(file: CaseFile, named: readonly string[]): EvidenceRecord[] {
  const relevant = file.evidence.filter(
    ({ evidenceId, outcome }) => named.some((id) => id.toLowerCase() === evidenceId) || outcome === 'adverse',
  );
  const evidence = papersForPlan({ ...file, evidence: relevant }, []);
  return hers('EV-13', evidence, file).filter((paper) => paper.basis !== 'stated' && isUndisputed(paper, { ...file, evidence }));
}

export type LiftRefusal =
  | 'not-liftable'
  | 'not-own-wish'
  | 'SG-23'
  | 'not-open'
  | 'effect-strengthened'
  | 'finding-since'
  | 'counselling-not-on-file'
  | 'counselling-not-second';

/** The safeguard was found against after a signature. The person is counselled on that first, which makes a revision that can be lifted anew. */
export const isOvertaken = ({ lifts, revision }: CaseSnapshot, safeguard: string): boolean =>
  lifts.some((lift) => lift.safeguard === safeguard && lift.revision === revision && lift.overtaken);

/** Which signature of an exceptional lift comes next; null where this safeguard cannot be lifted, whatever is on file. */
export function nextLiftSignature(
  standing: CaseSnapshot,
  safeguard: string,
  open: readonly OpenSafeguard[],
): 'first' | 'second' | 'overtaken' | null {
  if (isOvertaken(standing, safeguard)) return 'overtaken';
  const refusals = liftRefusals(standing, safeguard, open, [], '');
  if (refusals.some((refusal) => !refusal.startsWith('counselling-'))) return null;
  return standing.lifts.some((lift) => lift.safeguard === safeguard && lift.revision === standing.revision) ? 'second' : 'first';
}

/**
 * Why this safeguard cannot be lifted now (docs/concepts/decisions.md#waivers): L1 only, own wish with SG-23 satisfied, open, and a second
 * independent counselling on another day than the first. An overlay that made a safeguard stronger than `blocks` took its lift away.
 */
export function liftRefusals(
  standing: CaseSnapshot,
  safeguard: string,
  open: readonly OpenSafeguard[],
  counselling: readonly EvidenceRecord[],
  today: string,
): LiftRefusal[] {
  const { current, review } = standing;
  const found = open.find(({ code }) => code === safeguard);
  const valid = counselling.filter(({ validFrom, validUntil }) => validFrom <= today && (validUntil === null || validUntil >= today));
  return [
    ...(isLiftable(safeguard) ? [] : (['not-liftable'] as const)),
    ...(current?.ownWish === true ? [] : (['not-own-wish'] as const)),
    ...(review?.safeguards.met.includes('SG-23') === true ? [] : (['SG-23'] as const)),
    ...(found === undefined ? (['not-open'] as const) : []),
    ...(found !== undefined && found.effect !== 'blocks' ? (['effect-strengthened'] as const) : []),
    ...(isOvertaken(standing, safeguard) ? (['finding-since'] as const) : []),
    ...(valid.length >= 2 ? [] : (['counselling-not-on-file'] as const)),
    ...(new Set(valid.map(({ validFrom }) => validFrom)).size >= 2 ? [] : (['counselling-not-second'] as const)),
  ];
}
