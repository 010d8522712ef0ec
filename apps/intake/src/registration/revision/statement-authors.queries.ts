import type { Tx } from '@safeguard/persistence';
import type { RecordOrigin } from '../evidence/evidence-retraction.js';
import { FACTS_PER_PERSON } from '../../person/facts/derived-facts.js';
import type { StatementOnRecord } from '../../person/facts/risk-indicators.js';
import type { ConsentCode } from '../../person/consent-facts.js';

/** True if the action `a` is by an authority that owns, submitted or took over the return `p`. */
const BY_AUTHORITY = `(a.organisation = p.organisation OR EXISTS (
  SELECT FROM act h WHERE h.return_id = p.return_id AND h.kind IN ('submit', 'hand-over-case') AND h.organisation = a.organisation))`;

const BY_OTHERS = `b.revision IS NOT NULL AND (NOT ${BY_AUTHORITY} OR a.whose NOT IN ('officer', 'senior-officer', 'system'))`;
const NAME = `concat_ws(':', f.name, w.companion)`;
const IS_NEW_VALUE = `(w.value IS DISTINCT FROM w.was OR a.payload -> 'happenedAgain' ? ${NAME})`;
const ENTERED = `a.kind IN ('submit', 'revise') AND ${IS_NEW_VALUE} AND (a.payload -> 'revived' ? ${NAME}) IS NOT TRUE`;
const ANSWERED = `EXISTS (SELECT FROM return_revision later JOIN act d USING (act_id)
  WHERE later.return_id = $1 AND later.revision > v.revision AND d.payload -> 'answeredByPaper' ? ${NAME})`;

/** Returns the values that users outside the case's authority gave these facts, newest first. */
export const externalStatements = (tx: Tx, returnId: string, names: readonly string[]): Promise<StatementOnRecord[]> =>
  selectStatements(tx, returnId, names, BY_OTHERS);

/** Returns the values that any user registered, changed or reported as recurring for these facts, newest first. */
export const enteredStatements = (tx: Tx, returnId: string, names: readonly string[]): Promise<StatementOnRecord[]> =>
  selectStatements(tx, returnId, names, ENTERED);

/** Returns the entered values that were later removed on the basis of evidence. */
export const statementsAnsweredByEvidence = (tx: Tx, returnId: string, names: readonly string[]): Promise<StatementOnRecord[]> =>
  selectStatements(tx, returnId, names, `${ENTERED} AND ${ANSWERED}`);

/** Selects the statements that meet `condition`. Omits values set by a later finding, because the rules for findings apply to them. */
function selectStatements(tx: Tx, returnId: string, names: readonly string[], condition: string): Promise<StatementOnRecord[]> {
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
      WHERE v.return_id = $1 AND ${condition}
        AND (a.kind IN ('submit', 'revise') OR NOT EXISTS (SELECT FROM evidence e WHERE e.return_id = $1 AND e.revision = v.revision AND e.outcome = 'adverse'))
        AND w.value <> 'unknown' AND (${IS_NEW_VALUE} OR a.payload -> 'repeated' ? ${NAME})
      ORDER BY v.revision DESC`,
    [returnId, names, FACTS_PER_PERSON],
  );
}

/**
 * Returns the consent codes in `codes` that the principal has refused on this case, in a consent entry or a fact, under any of their person
 * references.
 */
export async function consentsRefused(tx: Tx, returnId: string, codes: readonly ConsentCode[]): Promise<ConsentCode[]> {
  const rows = await tx.query<{ code: ConsentCode }[]>(
    `SELECT code FROM person n, unnest($2::text[]) code, consent_status(n.person_ref, code) s
      WHERE n.return_id = $1 AND n.role = 'principal' AND n.left_at IS NULL AND s.status IN ('refused', 'of-former-entry')`,
    [returnId, codes],
  );
  return rows.map(({ code }) => code);
}

/**
 * Returns the consent codes in `codes` that the principal has given on this case. Refusals on other cases are ignored, because this case's
 * partners have not been notified of them.
 */
export async function activeConsents(tx: Tx, returnId: string, codes: readonly ConsentCode[]): Promise<ConsentCode[]> {
  const rows = await tx.query<{ code: ConsentCode }[]>(
    `SELECT code FROM person n, unnest($2::text[]) asked (code)
      WHERE n.return_id = $1 AND n.role = 'principal' AND n.left_at IS NULL
        AND (SELECT k.given FROM consent k WHERE k.person_ref = n.person_ref AND k.code = asked.code ORDER BY k.at DESC, k.given LIMIT 1)
      ORDER BY code`,
    [returnId, codes],
  );
  return rows.map(({ code }) => code);
}

/** Returns the origin of each record. An organisation counts as the authority if it submitted the case or took it over. */
export function originsOf(tx: Tx, returnId: string, evidenceIds: readonly string[]): Promise<RecordOrigin[]> {
  return tx.query<RecordOrigin[]>(
    `SELECT e.evidence_id AS "evidenceId", e.outcome, e.issuer_user AS "issuerUser", a.organisation, a.recorded_by AS "recordedBy",
            e.issuer_role AS "issuerRole", ${BY_AUTHORITY} AS "byAuthority"
       FROM evidence e JOIN act a ON a.act_id = e.act_id JOIN planned_return p ON p.return_id = e.return_id
      WHERE e.return_id = $1 AND e.evidence_id = ANY ($2)`,
    [returnId, evidenceIds],
  );
}
