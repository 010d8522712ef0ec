import { concerns, foundAgainst } from '@safeguard/contracts';
import type { EvidenceRecord } from '@safeguard/contracts';
import type { RevisionContent } from '../facts/additive-revision.js';
import { paperFor } from '../facts/warnings.js';
import type { Statement } from '../facts/warnings.js';

type OnFile = Pick<RevisionContent, 'evidence' | 'persons' | 'excludedPlaces'>;

export interface Overturning {
  readonly before: OnFile;
  readonly after: OnFile;
  readonly retracted: readonly EvidenceRecord[];
  /** Warnings of others, given outside the authority, that the change unsays. */
  readonly unsaid: readonly Statement[];
}

/** Also by a paper with tomorrow's date: when its day comes, nothing happens on the file that anybody could be told of. */
const answers = (paper: EvidenceRecord, finding: EvidenceRecord): boolean =>
  paper.kind === finding.kind && paper.outcome === 'favourable' && paper.basis !== 'stated' && paper.validFrom > finding.validFrom;

/** The kind of each finding, by which finding it is and for whom and which safeguard a later paper answers it. */
function answeredOn({ evidence, persons }: OnFile): Map<string, string> {
  const answered = new Map<string, string>();
  const findings = evidence.filter(({ outcome }) => outcome === 'adverse');
  for (const finding of findings) {
    const later = evidence.filter((paper) => answers(paper, finding));
    for (const person of foundAgainst(persons, [finding])) {
      const hers = later.filter((paper) => concerns(paper, person));
      const named = hers.flatMap(({ safeguards = [] }) => safeguards).filter((code) => finding.safeguards?.includes(code));
      for (const part of hers.length === 0 ? [] : ['', ...named])
        answered.set(`${finding.kind} ${finding.validFrom} ${person} ${part}`, finding.kind);
    }
  }
  return answered;
}

/**
 * What spoke against a return and by this change does so no more (AL-37): how it went, then the kinds of paper concerned. Empty where
 * nothing did. Whoever made the change: the authority chooses whom it lets into a case and whom it sends a link.
 */
export function overturned({ before, after, retracted, unsaid }: Overturning): string[] {
  const answeredBefore = answeredOn(before);
  const ways = {
    'finding-retracted': retracted.filter(({ outcome }) => outcome === 'adverse').map(({ kind }): string => kind),
    'finding-answered': [...answeredOn(after)].flatMap(([finding, kind]) => (answeredBefore.has(finding) ? [] : [kind])),
    'warning-unsaid': unsaid.map(({ name }) => paperFor(name)),
  };
  const taken = Object.entries(ways).flatMap(([way, kinds]) => (kinds.length === 0 ? [] : [way]));
  const isPlaceRemoved = before.excludedPlaces.some((place) => !after.excludedPlaces.includes(place));
  const kinds = [...new Set(Object.values(ways).flat())].filter((kind) => kind !== '').sort();
  return [...taken, ...(isPlaceRemoved ? ['place-removed'] : []), ...kinds];
}
