import { dayOf, messageOf, ReturnRevised, ReturnSubmitted } from '@safeguard/contracts';
import type { EvidenceRecord, FactsOnRecord, ServiceCode, TravelWindow } from '@safeguard/contracts';
import type { KeptRefusal } from '../../case/approval-rules/active-refusal.js';
import type { PreparedRevision } from './prepare-revision.js';

/** What of a revision travels (docs/concepts/data-protection.md): coded, pseudonymous, without what stays in intake. */
export interface RevisionOnRecord extends KeptRefusal {
  readonly caseRef: string;
  readonly revision: number;
  readonly recordedAt: Date;
  readonly authority: string;
  readonly travelWindow: TravelWindow | null;
  readonly prepared: PreparedRevision;
  readonly evidence: readonly EvidenceRecord[];
  readonly addedServices: readonly ServiceCode[];
  readonly excludedPlaces: readonly string[];
}

const textOr = (value: unknown): string | null => (typeof value === 'string' && value !== 'unknown' ? value : null);

/** Papers whose date does not tell what their writer can have known: a senior note, and an assessment that is dated ahead. */
const needsMoment = ({ kind, validFrom }: EvidenceRecord, at: Date): boolean =>
  kind === 'EV-34' || (kind === 'EV-01' && validFrom > dayOf(at));

/** `return.submitted` for the first revision, `return.revised` for every later one. */
export function factsOnRecord(of: RevisionOnRecord): ReturnSubmitted | ReturnRevised {
  const { facts, persons } = of.prepared;
  const fields: FactsOnRecord = {
    caseRef: of.caseRef,
    revision: of.revision,
    recordedAt: of.recordedAt.toISOString(),
    authority: of.authority,
    destinationCountry: textOr(facts.destinationCountry),
    destinationRegion: textOr(facts.destinationRegion),
    travelWindow: of.travelWindow,
    persons: [...persons],
    facts,
    // Such a paper that does not say when it was written comes with this revision.
    evidence: of.evidence.map((record) =>
      needsMoment(record, of.recordedAt) ? { writtenAt: of.recordedAt.toISOString(), ...record } : record,
    ),
    addedServices: [...of.addedServices],
    excludedPlaces: [...of.excludedPlaces],
    pauseCheckFollows: true,
    ...(of.refusedRevision === undefined ? {} : { refusedRevision: of.refusedRevision }),
  };
  return of.revision === 1 ? messageOf<ReturnSubmitted>(ReturnSubmitted, fields) : messageOf<ReturnRevised>(ReturnRevised, fields);
}
