import type { CodedPerson, FactName, Facts, ServiceCode } from '@safeguard/contracts';
import { anyId } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { CaseHistory } from '../evidence/case-history.js';
import { doubtsIn } from '../evidence/consent-doubts.js';
import { changedSituations, formerlyKnown, newDangersIn } from '../evidence/past-risks.js';
import { FILLED_CONTENT } from '../referral-fill/filled-sql.js';
import type { FilledContent } from '../referral-fill/filled.js';
import { HISTORY_COLUMNS, caseHistoryOf, unretractedEvidence } from './case-history.queries.js';
import type { HistoryRow } from './case-history.queries.js';
import type { StoredCase } from './stored-case.js';

interface Row extends HistoryRow {
  return_id: string;
  facts: Facts;
  persons: CodedPerson[];
  window_earliest: string | null;
  window_latest: string | null;
  added_services: ServiceCode[];
  excluded_places: string[];
  submitted_on: string;
  evidence_ends: StoredCase['evidenceEnds'];
  disclosed_before: boolean;
  filled: FilledContent | null;
  is_sealed: boolean;
  identities: ({ personRef: string; sealed: string } & Record<'firstNames' | 'firstBirthDate' | 'formerNumbers', string | null>)[] | null;
  disclosure_revision: number | null;
  disclosure: Buffer | null;
}

/** Loads all the case data that a new revision is based on, in one round trip. */
const CURRENT = `
  SELECT p.return_id, v.facts, v.persons, v.window_earliest::text, v.window_latest::text, v.added_services, v.excluded_places, v.evidence_ends,
         to_char(process_started_at(p.return_id) AT TIME ZONE 'UTC', 'YYYY-MM-DD') AS submitted_on,
         ${HISTORY_COLUMNS},
         disclosed_before(p.return_id), ${FILLED_CONTENT} AS filled, k.return_id IS NOT NULL AS is_sealed,
         (SELECT json_agg(json_build_object('personRef', i.person_ref, 'sealed', encode(i.sealed, 'base64'),
                   'firstNames', encode(i.first_names, 'base64'), 'firstBirthDate', encode(i.first_birth_date, 'base64'),
                   'formerNumbers', encode(i.former_numbers, 'base64')))
            FROM person_identity i WHERE i.return_id = p.return_id) AS identities,
         d.revision AS disclosure_revision, d.sealed AS disclosure
    FROM planned_return p
    JOIN return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
    LEFT JOIN case_key k ON k.return_id = p.return_id
    LEFT JOIN LATERAL (SELECT x.revision, x.sealed FROM return_disclosure x WHERE x.return_id = p.return_id
                        ORDER BY x.revision DESC LIMIT 1) d ON true
   WHERE p.return_id = ${anyId('$1')}`;

type PastRisks = Pick<StoredCase, 'newDangers' | 'onceOtherwise' | 'doubts'>;

const pastRisksOf = (history: CaseHistory, facts: Facts, { warnings }: HistoryRow): PastRisks => ({
  newDangers: [...newDangersIn(history, facts), ...(warnings ?? [])],
  onceOtherwise: changedSituations(history),
  doubts: doubtsIn(history),
});

export const loadCurrentCase = async (tx: Tx, returnId: string): Promise<StoredCase | undefined> =>
  (await loadCurrentCases(tx, [returnId])).get(returnId);

export async function loadCurrentCases(tx: Tx, returnIds: readonly string[]): Promise<Map<string, StoredCase>> {
  const rows = await tx.query<Row[]>(CURRENT, [returnIds]);
  return new Map(rows.map((row) => [row.return_id, storedCaseOf(row)]));
}

/** Recomputes the case's history as if these entries were also marked as errors and the current revision held `facts`. */
export async function historyWithout(
  tx: Tx,
  returnId: string,
  facts: Facts,
  entries: readonly { readonly name: FactName; readonly revision: number }[],
): Promise<PastRisks> {
  const [row] = await tx.query<Row[]>(CURRENT, [[returnId]]);
  if (row === undefined) throw new Error('a locked return vanished from its own transaction');
  const history = caseHistoryOf(row);
  const correction = {
    revision: history.revisions.length + 1,
    corrected: entries.map(({ name }) => name),
    enteredIn: entries.map(({ revision }) => revision),
  };
  return pastRisksOf({ ...history, events: [...history.events, correction] }, facts, row);
}

function storedCaseOf(row: Row): StoredCase {
  const { window_earliest: earliest, window_latest: latest } = row;
  const history = caseHistoryOf(row);
  return {
    facts: row.facts,
    persons: row.persons,
    travelWindow: earliest === null || latest === null ? null : { earliest, latest },
    addedServices: row.added_services,
    excludedPlaces: row.excluded_places,
    submittedOn: row.submitted_on,
    evidence: unretractedEvidence(row, history),
    evidenceEnds: row.evidence_ends,
    ...pastRisksOf(history, row.facts, row),
    onceKnown: formerlyKnown(history, row.facts),
    disclosedBefore: row.disclosed_before,
    ...(row.filled === null ? {} : { filled: row.filled }),
    isSealed: row.is_sealed,
    identities: (row.identities ?? []).map(({ personRef, sealed, firstNames, firstBirthDate, formerNumbers }) => ({
      personRef,
      sealed: Buffer.from(sealed, 'base64'),
      firstNames: firstNames === null ? null : Buffer.from(firstNames, 'base64'),
      firstBirthDate: firstBirthDate === null ? null : Buffer.from(firstBirthDate, 'base64'),
      formerNumbers: formerNumbers === null ? null : Buffer.from(formerNumbers, 'base64'),
    })),
    disclosure:
      row.disclosure === null || row.disclosure_revision === null ? null : { revision: row.disclosure_revision, sealed: row.disclosure },
  };
}

/** Returns the encrypted reasons for the current places of risk, where one was given. */
export function encryptedPlaceReasons(tx: Tx, returnId: string): Promise<{ id: string; place: string; sealed: Buffer }[]> {
  return tx.query(
    'SELECT place_of_risk_id AS id, place_id AS place, sealed FROM place_of_risk WHERE return_id = $1 AND removed_by IS NULL AND sealed IS NOT NULL',
    [returnId],
  );
}
