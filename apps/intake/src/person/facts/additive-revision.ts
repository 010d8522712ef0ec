import { isDeepStrictEqual } from 'node:util';
import type { CodedPerson, EvidenceRecord, Facts, TravelWindow } from '@safeguard/contracts';
import { isInForce } from './evidence-in-force.js';

/** What a revision says, as far as a judgement can rest on it. */
export interface RevisionContent {
  readonly facts: Facts;
  /** Facts kept in intake (disclosures): they count for `exposedGroup`, and a change of them is a change. */
  readonly keptFacts: Facts;
  readonly persons: readonly CodedPerson[];
  readonly travelWindow: TravelWindow | null;
  readonly addedServices: readonly string[];
  readonly excludedPlaces: readonly string[];
  readonly evidence: readonly EvidenceRecord[];
}

const sorted = <T>(values: readonly T[]): readonly T[] => [...values].sort();

/** Records of `after` that are not in `before`, and whether all of `before` are still there; equal records are counted. */
function difference(before: readonly EvidenceRecord[], after: readonly EvidenceRecord[]): { added: EvidenceRecord[]; complete: boolean } {
  const rest = [...after];
  const complete = before.every((record) => {
    const at = rest.findIndex((other) => isDeepStrictEqual({ ...other }, { ...record }));
    if (at >= 0) rest.splice(at, 1);
    return at >= 0;
  });
  return { added: rest, complete };
}

/**
 * See docs/concepts/lifecycle.md: every coded fact unchanged, only further valid and favourable evidence or a renewal, or a correction that
 * changes nothing coded. Such a revision may carry an approval on; anything else suspends it.
 */
export function isAdditive(before: RevisionContent, after: RevisionContent, asOf: string): boolean {
  const { added, complete } = difference(before.evidence, after.evidence);
  return (
    complete &&
    added.every((record) => isInForce(record, asOf, after.travelWindow)) &&
    isDeepStrictEqual({ ...before.facts }, { ...after.facts }) &&
    isDeepStrictEqual({ ...before.keptFacts }, { ...after.keptFacts }) &&
    isDeepStrictEqual(before.persons, after.persons) &&
    isDeepStrictEqual(before.travelWindow, after.travelWindow) &&
    isDeepStrictEqual(sorted(before.addedServices), sorted(after.addedServices)) &&
    isDeepStrictEqual(sorted(before.excludedPlaces), sorted(after.excludedPlaces))
  );
}
