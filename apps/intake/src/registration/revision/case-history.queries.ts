import type { EvidenceRecord } from '@safeguard/contracts';
import type { CaseHistory, PastRecord, PastRevision, RevisionContent, RevisionEvent } from '../evidence/case-history.js';
import { DOUBTS } from '../evidence/consent-doubts.js';
import type { StoredEvidence } from '../evidence/evidence-on-file.js';
import { scopeWhenFiled } from '../evidence/evidence-scope.js';
import { DANGERS, SITUATIONS } from '../evidence/new-risks.js';
import type { NewDanger } from '../evidence/new-risks.js';

interface EvidenceRow extends Pick<EvidenceRecord, 'kind' | 'outcome' | 'basis' | 'issuerRole' | 'validFrom' | 'validUntil'> {
  readonly evidenceId: string;
  readonly revision: number;
  readonly isCited: boolean;
  readonly safeguards: string[] | null;
  readonly persons: string[] | null;
  readonly retractedIn: number | null;
}

export interface HistoryRow {
  /** The content is null where it equals that of the revision before. */
  readonly revisions: readonly (readonly [recordedAt: string, content: RevisionContent | null])[];
  readonly events: readonly RevisionEvent[] | null;
  readonly evidence: readonly EvidenceRow[] | null;
  readonly warnings: readonly NewDanger[] | null;
}

/** The facts whose earlier values the rules read. */
const TRACKED_FACTS = new Set([
  ...DANGERS.map(({ name }) => name),
  ...Object.keys({ ...SITUATIONS, ...DOUBTS }),
  'ageBand',
  'destinationCountry',
  'destinationRegion',
  'transitCountries',
  'escortType',
]);

/** The other facts that the current revision holds. A fact that is unknown now stays in the history, which shows that it was once known. */
const OMITTED_FACTS = `ARRAY(SELECT jsonb_object_keys(v.facts - '{${[...TRACKED_FACTS].join(',')}}'::text[]))`;

const REVISIONS = `SELECT json_agg(json_build_array(to_char(w.recorded_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
    CASE WHEN (w.changed <@ ${OMITTED_FACTS}) IS NOT TRUE THEN json_build_object('facts', w.facts - ${OMITTED_FACTS},
      'persons', w.persons, 'excludedPlaces', w.excluded_places, 'country', w.destination_country, 'region', w.destination_region,
      'window', CASE WHEN w.window_latest IS NOT NULL THEN json_build_object('earliest', w.window_earliest, 'latest', w.window_latest) END
    ) END) ORDER BY w.revision)
  FROM return_revision w WHERE w.return_id = v.return_id`;

/** The index `act_revision_event` has the same condition. */
const EVENTS = `SELECT json_agg(a.payload ORDER BY a.payload -> 'revision') FROM act a
 WHERE a.return_id = v.return_id AND a.payload ?| '{happenedAgain,replaced,corrected}'`;

const EVIDENCE = `SELECT json_agg(e ORDER BY e.revision, e."evidenceId") FROM (
  SELECT e.evidence_id AS "evidenceId", e.revision, e.kind, e.outcome, e.basis, e.issuer_role AS "issuerRole", e.valid_from AS "validFrom",
         e.valid_until AS "validUntil", e.is_cited IS TRUE AS "isCited", e.safeguards, e.persons, x.revision AS "retractedIn"
    FROM evidence e LEFT JOIN evidence_retraction x USING (return_id, evidence_id) WHERE e.return_id = v.return_id) e`;

/** A warning is no fact, and creates no revision. It counts as added by the revision that follows it. */
const WARNINGS = `SELECT json_agg(json_build_object('name', 'partnerWarning', 'revision', (a.payload ->> 'afterRevision')::int + 1,
    'on', (s.stopped_at AT TIME ZONE 'UTC')::date, 'wasUnknown', false))
  FROM stop s JOIN act a USING (return_id, act_id) WHERE s.return_id = v.return_id AND s.cause = 'warning'`;

/** Selects a `HistoryRow` for the current `return_revision v`. It reads each table once, so that a long case costs little more. */
export const HISTORY_COLUMNS = `(${REVISIONS}) AS revisions, (${EVENTS}) AS events, (${EVIDENCE}) AS evidence, (${WARNINGS}) AS warnings`;

function revisionsOf(row: HistoryRow): PastRevision[] {
  let content: RevisionContent | null = null;
  return row.revisions.flatMap(([recordedAt, changed], index) => {
    content = changed ?? content;
    return content === null ? [] : [{ revision: index + 1, recordedAt, on: recordedAt.slice(0, 10), content }];
  });
}

function filingOf({ revision }: EvidenceRow, revisions: readonly PastRevision[]): PastRevision {
  const filing = revisions[revision - 1];
  if (filing === undefined) throw new Error('evidence was loaded without its revision');
  return filing;
}

export function caseHistoryOf(row: HistoryRow): CaseHistory {
  const revisions = revisionsOf(row);
  const evidence = (row.evidence ?? []).map((record): PastRecord => {
    const { kind, outcome, persons, validFrom, retractedIn, revision } = record;
    return { kind, outcome, persons, validFrom, retractedIn, filed: { revision, on: filingOf(record, revisions).on } };
  });
  return { revisions, evidence, events: row.events ?? [] };
}

/** Whether the review needs the time of filing, because the record's own date does not show when it was written. */
const needsTimeOfFiling = ({ kind, validFrom }: EvidenceRow, filedOn: string): boolean =>
  kind === 'EV-34' || ((kind === 'EV-01' || kind === 'EV-36') && validFrom > filedOn) || (kind === 'EV-22' && validFrom >= filedOn);

function storedEvidenceOf(row: EvidenceRow, revisions: readonly PastRevision[]): StoredEvidence {
  const { evidenceId, kind, outcome, basis, issuerRole, validFrom, validUntil, isCited, safeguards, persons } = row;
  const { revision, on, recordedAt, content } = filingOf(row, revisions);
  const about = persons?.length ? persons : content.persons.map(({ personRef }) => personRef);
  return {
    evidenceId,
    kind,
    outcome,
    basis,
    issuerRole,
    validFrom,
    validUntil,
    isCited,
    about: about.length === 0 ? null : about,
    filed: { revision, on },
    foundAmong: outcome === 'adverse' ? content.persons : null,
    ...scopeWhenFiled(kind, revisions.slice(revision - 1)),
    ...(safeguards !== null && { safeguards }),
    ...(persons !== null && { persons }),
    ...(needsTimeOfFiling(row, on) && { writtenAt: recordedAt }),
  };
}

/** Returns the records that are not retracted, in the order of filing. */
export const unretractedEvidence = (row: HistoryRow, { revisions }: CaseHistory): StoredEvidence[] =>
  (row.evidence ?? []).filter(({ retractedIn }) => retractedIn === null).map((record) => storedEvidenceOf(record, revisions));
