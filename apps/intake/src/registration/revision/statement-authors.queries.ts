import type { Tx } from '@safeguard/persistence';
import type { RecordOrigin } from '../evidence/evidence-retraction.js';
import { FACTS_PER_PERSON } from '../../person/facts/derived-facts.js';
import type { StatementOnRecord } from '../../person/facts/risk-indicators.js';
import type { ConsentCode } from '../../person/consent-facts.js';

/** The act `a` is of whoever has the return `p`, submitted it or took it over. */
const BY_AUTHORITY = `(a.organisation = p.organisation OR EXISTS (
  SELECT FROM act h WHERE h.return_id = p.return_id AND h.kind IN ('submit', 'hand-over-case') AND h.organisation = a.organisation))`;

const BY_OTHERS = `b.revision IS NOT NULL AND (NOT ${BY_AUTHORITY} OR a.whose NOT IN ('officer', 'senior-officer', 'system'))`;
const NAME = `concat_ws(':', f.name, w.companion)`;
const IS_NEWS = `(w.value IS DISTINCT FROM w.was OR a.payload -> 'happenedAgain' ? ${NAME})`;
const ENTERED = `a.kind IN ('submit', 'revise') AND ${IS_NEWS} AND (a.payload -> 'revived' ? ${NAME}) IS NOT TRUE`;
const ANSWERED = `EXISTS (SELECT FROM return_revision later JOIN act d USING (act_id)
  WHERE later.return_id = $1 AND later.revision > v.revision AND d.payload -> 'answeredByPaper' ? ${NAME})`;

/** Values that people who are not of the case's authority gave these facts, newest first. */
export const saidByOthers = (tx: Tx, returnId: string, names: readonly string[]): Promise<StatementOnRecord[]> =>
  said(tx, returnId, names, BY_OTHERS);

/** Values to which anybody changed these facts, which happened again, or with which they were registered, newest first. */
export const enteredByAnybody = (tx: Tx, returnId: string, names: readonly string[]): Promise<StatementOnRecord[]> =>
  said(tx, returnId, names, ENTERED);

/** Those that were taken off since on the strength of a paper. */
export const answeredByPaper = (tx: Tx, returnId: string, names: readonly string[]): Promise<StatementOnRecord[]> =>
  said(tx, returnId, names, `${ENTERED} AND ${ANSWERED}`);

/** What a later finding set goes by the rules for findings. */
function said(tx: Tx, returnId: string, names: readonly string[], which: string): Promise<StatementOnRecord[]> {
  return tx.query<StatementOnRecord[]>(
    `SELECT f.name, w.companion, w.value, w.was, to_char(v.recorded_at AT TIME ZONE 'UTC', 'YYYY-MM-DD') AS "saidOn", a.recorded_by AS by,
            ARRAY(SELECT n ->> 'personRef' FROM jsonb_array_elements(v.persons) n) AS among,
            coalesce(a.payload -> 'unsaid' ? ${NAME}, false) AS overrules,
            ARRAY(SELECT e.evidence_id FROM evidence e WHERE e.return_id = $1 AND e.revision > v.revision) AS "filedSince"
       FROM return_revision v JOIN act a USING (act_id) JOIN planned_return p ON p.return_id = v.return_id
       LEFT JOIN return_revision b ON b.return_id = v.return_id AND b.revision = v.revision - 1 CROSS JOIN unnest($2::text[]) f (name)
      CROSS JOIN LATERAL (
            SELECT NULL, v.facts ->> f.name, b.facts ->> f.name WHERE f.name <> ALL ($3)
            UNION ALL SELECT CASE WHEN n ->> 'role' <> 'principal' THEN n ->> 'personRef' END, n ->> f.name,
                   (SELECT o ->> f.name FROM jsonb_array_elements(b.persons) o WHERE o -> 'personRef' = n -> 'personRef')
              FROM jsonb_array_elements(v.persons) n WHERE f.name = ANY ($3)) w (companion, value, was)
      WHERE v.return_id = $1 AND ${which}
        AND (a.kind IN ('submit', 'revise') OR NOT EXISTS (SELECT FROM evidence e WHERE e.return_id = $1 AND e.revision = v.revision AND e.outcome = 'adverse'))
        AND w.value <> 'unknown' AND (${IS_NEWS} OR a.payload -> 'repeated' ? ${NAME})
      ORDER BY v.revision DESC`,
    [returnId, names, FACTS_PER_PERSON],
  );
}

/** Consents to which the newest word of whoever returns is a no, also under a former reference, or as a fact after her yes. */
export async function consentsRefused(tx: Tx, returnId: string): Promise<ConsentCode[]> {
  const rows = await tx.query<{ code: ConsentCode }[]>(
    `SELECT DISTINCT said.code FROM consent said JOIN person n USING (return_id)
      WHERE said.return_id = $1 AND n.role = 'principal' AND n.left_at IS NULL
        AND (NOT (SELECT k.given FROM consent k WHERE k.person_ref = n.person_ref AND k.code = said.code ORDER BY k.at DESC, k.given LIMIT 1)
             OR former_refusal_at(n.person_ref, said.code) IS NOT NULL OR sharing_withdrawn_by_fact_at(n.person_ref, said.code) IS NOT NULL)`,
    [returnId],
  );
  return rows.map(({ code }) => code);
}

/** Those of these consents that whoever returns has given on this file: of a no on another, the partners of this one have not heard. */
export async function consentsStanding(tx: Tx, returnId: string, codes: readonly ConsentCode[]): Promise<ConsentCode[]> {
  const rows = await tx.query<{ code: ConsentCode }[]>(
    `SELECT code FROM person n, unnest($2::text[]) asked (code)
      WHERE n.return_id = $1 AND n.role = 'principal' AND n.left_at IS NULL
        AND (SELECT k.given FROM consent k WHERE k.person_ref = n.person_ref AND k.code = asked.code ORDER BY k.at DESC, k.given LIMIT 1)
      ORDER BY code`,
    [returnId, codes],
  );
  return rows.map(({ code }) => code);
}

/** Where records come from; an authority is who submitted the case or took it over. */
export function originsOf(tx: Tx, returnId: string, evidenceIds: readonly string[]): Promise<RecordOrigin[]> {
  return tx.query<RecordOrigin[]>(
    `SELECT e.evidence_id AS "evidenceId", e.outcome, e.issuer_user AS "issuerUser", a.organisation, a.recorded_by AS "recordedBy",
            e.issuer_role AS "issuerRole", ${BY_AUTHORITY} AS "byAuthority"
       FROM evidence e JOIN act a ON a.act_id = e.act_id JOIN planned_return p ON p.return_id = e.return_id
      WHERE e.return_id = $1 AND e.evidence_id = ANY ($2)`,
    [returnId, evidenceIds],
  );
}
