import { caseNumberDigits, isUuid } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { plainText } from '@safeguard/values';
import { ABORTED_DEPARTURE } from '../../travel/departure/aborted-departure-sql.js';
import { CONSENT_CODES } from '../../person/consent-facts.js';
import type { ConsentNote } from '../../person/consent-facts.js';
import { sameCountry } from '../../registration/consent/same-country-sql.js';
import type { LinkedCase } from '../../registration/linked-cases/linked-case.js';
import { PRESENT_ACTING_OFFICER, ACTING_OFFICER } from './list-filter.js';
import { principalSince, revisedAt } from '../../case/state/principal-since-sql.js';
import type { TurnAbout } from '../../case/state/whose-turn.js';
import type { NextStep } from '../../case/state/your-turn.js';

/** Records that this account viewed the case, so that only later events are shown to the account as new. */
export async function recordView(tx: Tx, returnId: string, userId: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO case_look (return_id, user_id, looked_at) VALUES ($1, $2, $3)
     ON CONFLICT (return_id, user_id) DO UPDATE SET looked_at = excluded.looked_at`,
    [returnId, userId, at],
  );
}

/** Returns the officer who is responsible today, and whether that officer or the reader is barred from taking the next step. */
export async function nextStepActors(tx: Tx, returnId: string, about: TurnAbout, userId: string): Promise<Omit<NextStep, 'turnOf'>> {
  const rows = await tx.query<Omit<NextStep, 'turnOf'>[]>(
    `SELECT ${PRESENT_ACTING_OFFICER} AS "actsInPerson", accounts_barred_from_step($2, p.return_id, ARRAY[${ACTING_OFFICER}, $3]) AS barred FROM planned_return p WHERE p.return_id = $1`,
    [returnId, about, userId],
  );
  return rows[0] ?? { actsInPerson: null, barred: [] };
}

const MAX_FOUND = 500;
/** The limit is low because each candidate is decrypted, and nobody would read a longer list. */
const MAX_CANDIDATES = 250;

/** Finds returns by case number, case reference or the end of a reference, or by the start of one of the caller's file numbers. */
export async function findByReference(tx: Tx, text: string): Promise<{ readonly returnIds: string[]; readonly partial: boolean }> {
  const rows = await tx.query<{ return_id: string }[]>(
    `SELECT f.return_id FROM find_by_number($1, $2) f (return_id)
     UNION ALL SELECT s.return_id FROM find_by_short_reference($1, $2) s (return_id)
     UNION ALL SELECT p.return_id FROM planned_return p WHERE p.case_ref = $3::uuid
     UNION ALL SELECT n.return_id FROM find_by_case_number($4::bigint) n (return_id)`,
    [text, MAX_FOUND, isUuid(text) ? text : null, caseNumberDigits(plainText(text))],
  );
  return { returnIds: [...new Set(rows.map((row) => row.return_id))], partial: rows.length >= MAX_FOUND };
}

export async function findByCaseRefs(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>('SELECT return_id AS id FROM planned_return WHERE case_ref = ANY ($1)', [caseRefs]);
  return rows.map(({ id }) => id);
}

export async function findByFileNumber(tx: Tx, organisation: string, system: string, number: string): Promise<string[]> {
  const rows = await tx.query<{ return_id: string }[]>(
    'SELECT e.return_id FROM external_reference e WHERE e.organisation = $1 AND e.system = $2 AND e.number = $3',
    [organisation, system, number],
  );
  return rows.map((row) => row.return_id);
}

export interface EncryptedCandidate {
  readonly returnId: string;
  readonly personRef: string;
  readonly sealed: Buffer;
}

/**
 * Finds persons whose truncated tokens match. They are only candidates, to be verified after decryption. For a common name, only the first
 * matches are returned.
 */
export async function findByTokens(
  tx: Tx,
  tokens: readonly number[],
): Promise<{ readonly candidates: readonly EncryptedCandidate[]; readonly partial: boolean }> {
  const rows = await tx.query<(EncryptedCandidate | (Omit<EncryptedCandidate, 'sealed'> & { readonly sealed: null }))[]>(
    `SELECT i.return_id AS "returnId", f.person_ref AS "personRef", i.sealed
       FROM find_by_tokens($1::bigint[], $2) f (person_ref) LEFT JOIN person_identity i USING (person_ref)`,
    [tokens, MAX_CANDIDATES],
  );
  return { candidates: rows.filter((row) => row.sealed !== null), partial: rows.length === MAX_CANDIDATES };
}

/** What the case page shows of an evidence record besides its coded parts. */
interface EvidenceDetail {
  readonly evidenceId: string;
  /** The document's reference, encrypted, in base64. */
  readonly document: string | null;
  readonly verified: boolean;
  readonly isWritten: boolean;
  readonly recordedAt: string;
}

interface StoredObjection {
  readonly objectionId: string;
  readonly lodgedBy: string;
  readonly lodgedAt: string;
  readonly actId: string;
  readonly hasAnswer: boolean;
  /** The objection's grounds, encrypted, in base64. */
  readonly sealed: string | null;
  /** The outcome of the newest valid resolution, or `taken-back` if the side that lodged it retracted it. */
  readonly outcome: 'upheld' | 'partly-upheld' | 'dismissed' | 'taken-back' | null;
}

export interface DetailRow {
  readonly registeredAt: Date;
  readonly responsibleOfficer: string | null;
  readonly deputy: string | null;
  readonly deputyFrom: string | null;
  readonly deputyUntil: string | null;
  readonly team: string | null;
  readonly evidenceDetails: readonly EvidenceDetail[] | null;
  readonly references: readonly { readonly system: string; readonly number: string }[] | null;
  readonly hasWaitingChanges: boolean;
  readonly hints: readonly { readonly fact: string; readonly says: string; readonly column: string }[] | null;
  readonly party: {
    readonly partyId: string;
    readonly kind: string;
    readonly members: readonly { caseRef: string; state: string }[];
  } | null;
  readonly cutShort: boolean;
  readonly relatedFiles: readonly LinkedCase[] | null;
  readonly objections: readonly StoredObjection[] | null;
  readonly asked: readonly { readonly fact: string; readonly at: string; readonly whose: string; readonly by: string | null }[] | null;
  readonly consents:
    | readonly {
        readonly personRef: string;
        readonly code: string;
        readonly given: boolean;
        readonly at: string;
        readonly note?: ConsentNote;
      }[]
    | null;
}

export interface FamilyAdult {
  readonly caseRef: string;
  readonly state: string;
  readonly ageBand: string;
  readonly gender: string;
}

/**
 * Returns the adults who can be named as the parent in a family separation. Avoids case snapshots, which take locks, because a departure
 * locks the family's cases in a different order.
 */
export function loadFamilyAdults(tx: Tx, returnId: string): Promise<FamilyAdult[]> {
  return tx.query<FamilyAdult[]>(
    `SELECT o.case_ref AS "caseRef", o.state,
            coalesce(v.facts ->> 'ageBand', 'unknown') AS "ageBand", coalesce(v.facts ->> 'gender', 'unknown') AS gender
       FROM planned_return p JOIN planned_return o ON o.party_id = p.party_id AND o.return_id <> p.return_id
       JOIN return_revision v ON v.return_id = o.return_id AND v.revision = o.revision
      WHERE p.return_id = $1 AND is_reviewed_as_adult(o.return_id) ORDER BY o.return_id`,
    [returnId],
  );
}

/**
 * SQL for the status of each consent on return `$1`. A consent that needs a guardian, or covers another country, is listed as given with a
 * note. Without a statement on this case, a refusal on a linked case is not revealed.
 */
const CONSENTS = `(SELECT json_strip_nulls(json_agg(c ORDER BY c.code)) FROM (
  SELECT n.person_ref AS "personRef", code, s.status IN ('given', 'needs-guardian') AS given, s.at,
         CASE WHEN code = 'CN-03' AND s.status IN ('given', 'needs-guardian') AND NOT ${sameCountry('s.at')} THEN 'for-another-country'
              WHEN s.status NOT IN ('given', 'refused') THEN s.status END AS note
    FROM person n, unnest('{${CONSENT_CODES.join(',')}}'::text[]) code, consent_status(n.person_ref, code) s
   WHERE n.return_id = $1 AND s.at IS NOT NULL AND (n.left_at IS NULL OR s.status <> 'of-former-entry')
     AND coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%' ORDER BY n.person_ref) c)`;

/** Loads the details of the current revision that neither the case snapshot nor the stored case contains. */
export async function loadDetail(tx: Tx, returnId: string): Promise<DetailRow | undefined> {
  const rows = await tx.query<DetailRow[]>(
    `SELECT p.registered_at AS "registeredAt", p.responsible_officer AS "responsibleOfficer", p.deputy, p.deputy_from::text AS "deputyFrom",
            p.deputy_until::text AS "deputyUntil", p.team, EXISTS (${ABORTED_DEPARTURE}) AS "cutShort",
            (SELECT json_agg(json_build_object('evidenceId', e.evidence_id, 'document', e.document, 'verified', has_content(e),
                      'isWritten', e.is_written, 'recordedAt', a.recorded_at) ORDER BY e.kind, e.valid_from, e.evidence_id)
               FROM evidence e JOIN act a ON a.act_id = e.act_id WHERE e.return_id = p.return_id
                AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)) AS "evidenceDetails",
            (SELECT json_agg(json_build_object('system', x.system, 'number', x.number) ORDER BY x.system, x.number)
               FROM external_reference x WHERE x.return_id = p.return_id) AS "references",
            (SELECT json_agg(json_build_object('fact', h.fact, 'says', h.says, 'column', h.source_column) ORDER BY h.fact)
               FROM fact_hint h WHERE h.return_id = p.return_id) AS hints,
            EXISTS (SELECT FROM waiting_change w WHERE w.return_id = p.return_id) AS "hasWaitingChanges",
            (SELECT json_build_object('partyId', f.party_id, 'kind', f.kind, 'members',
                      (SELECT json_agg(json_build_object('caseRef', m.case_ref, 'state', m.state) ORDER BY m.return_id)
                         FROM planned_return m WHERE m.party_id = f.party_id))
               FROM party f WHERE f.party_id = p.party_id) AS party,
            (SELECT json_agg(json_build_object('fileRef', f.file_ref, 'relation', f.relation, 'authority', f.authority, 'caseRef', f.case_ref,
                      'outcome', f.outcome, 'questions', f.questions, 'named', f.named)) FROM linked_case_summaries(p.return_id) f) AS "relatedFiles",
            (SELECT json_agg(json_build_object('objectionId', o.objection_id, 'lodgedBy', o.lodged_role, 'lodgedAt', o.lodged_at, 'actId', o.act_id,
                      'hasAnswer', has_objection_answer(o.objection_id),
                      'sealed', (SELECT encode(w.sealed, 'base64') FROM act w WHERE w.act_id = o.act_id), 'outcome', CASE WHEN EXISTS (SELECT FROM act t WHERE t.retracts = o.act_id) THEN 'taken-back' ELSE
                        objection_outcome(o.objection_id) END) ORDER BY o.lodged_at)
               FROM objection o WHERE o.return_id = p.return_id) AS objections,
            (SELECT json_agg(json_build_object('fact', q.fact, 'at', q.happened_at, 'whose', q.whose,
                      'by', CASE q.organisation WHEN current_setting('app.organisation', true) THEN q.recorded_by END) ORDER BY q.fact)
               FROM (SELECT DISTINCT ON (f.fact) f.fact, a.* FROM act a CROSS JOIN LATERAL jsonb_array_elements_text(a.payload -> 'asked') f (fact)
                      WHERE a.return_id = p.return_id AND a.kind = 'record-unknown' AND NOT v.facts ? f.fact
                        -- Omits a fact that has changed since, because the earlier question no longer applies to it.
                        AND NOT EXISTS (SELECT FROM act c WHERE c.return_id = a.return_id AND c.recorded_at > a.recorded_at AND c.payload -> 'changed' ? f.fact)
                      ORDER BY f.fact, a.recorded_at DESC) q) AS asked,
            ${CONSENTS} AS consents
       FROM planned_return p JOIN return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
      WHERE p.return_id = $1`,
    [returnId],
  );
  return rows[0];
}

export interface EncryptedCaseData {
  readonly persons: readonly {
    readonly personRef: string;
    readonly role: 'principal' | 'accompanying';
    readonly erased: boolean;
    readonly takenOff: boolean;
    readonly sealed: string | null;
    readonly firstNames: string | null;
    readonly firstBirthDate: string | null;
  }[];
  readonly places: readonly { readonly id: string; readonly place: string; readonly sealed: string | null }[] | null;
  readonly issuers: readonly { readonly evidenceId: string; readonly kind: string; readonly sealed: string }[] | null;
  readonly disclosureRevision: number | null;
  readonly disclosure: Buffer | null;
}

/**
 * Loads a case's encrypted data that the caller may read. Returns no row if the caller cannot see the case's key. Omits issuers of
 * retracted evidence, because a consent filed on the wrong case names another person. `former` adds removed persons, and data recorded
 * under a former principal.
 */
export async function loadEncrypted(tx: Tx, returnId: string, former: boolean): Promise<EncryptedCaseData | undefined> {
  const rows = await tx.query<EncryptedCaseData[]>(
    `SELECT (SELECT coalesce(json_agg(json_build_object('personRef', n.person_ref, 'role', n.role, 'erased', n.erased_at IS NOT NULL,
                      'takenOff', n.left_at IS NOT NULL, 'sealed', encode(i.sealed, 'base64'), 'firstNames', encode(i.first_names, 'base64'),
                      'firstBirthDate', encode(i.first_birth_date, 'base64')) ORDER BY n.role DESC, n.person_ref), '[]')
               FROM person n LEFT JOIN person_identity i USING (person_ref)
              WHERE n.return_id = k.return_id AND ($2 OR n.left_at IS NULL)) AS persons,
            (SELECT json_agg(json_build_object('id', x.place_of_risk_id, 'place', x.place_id, 'sealed', encode(x.sealed, 'base64')))
               FROM place_of_risk x WHERE x.return_id = k.return_id AND x.removed_by IS NULL AND ($2 OR x.recorded_at >= s.since)) AS places,
            (SELECT json_agg(json_build_object('evidenceId', e.evidence_id, 'kind', e.kind, 'sealed', e.issuer) ORDER BY e.kind)
               FROM evidence e WHERE e.return_id = k.return_id AND e.issuer IS NOT NULL AND ($2 OR ${revisedAt('e')} >= s.since)
                AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)) AS issuers,
            d.revision AS "disclosureRevision", d.sealed AS disclosure
       FROM case_key k
      CROSS JOIN LATERAL (SELECT ${principalSince('k.return_id')} AS since) s
       LEFT JOIN LATERAL (SELECT x.revision, x.sealed FROM return_disclosure x WHERE x.return_id = k.return_id AND ($2 OR ${revisedAt('x')} >= s.since)
                           ORDER BY x.revision DESC LIMIT 1) d ON true
      WHERE k.return_id = $1`,
    [returnId, former],
  );
  return rows[0];
}
