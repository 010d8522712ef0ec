import { UNDER_18 } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { ConsentCode } from '../../person/consent-facts.js';
import { sameCountry } from './same-country-sql.js';

/** SQL condition that the case `planned_return p` is not erased. */
const IS_NOT_ERASED = `NOT EXISTS (SELECT FROM erasure x WHERE x.return_id = p.return_id AND x.part = 'file')`;

/**
 * Returns whether everyone on the case is erased, so that the erasure is final. Unlike the erasure record, this is also visible to invited
 * users.
 */
export async function isEverybodyErased(tx: Tx, returnId: string): Promise<boolean> {
  return (
    (await tx.query<object[]>('SELECT FROM person WHERE return_id = $1 HAVING bool_and(erased_at IS NOT NULL)', [returnId])).length > 0
  );
}

export async function isErased(tx: Tx, returnId: string): Promise<boolean> {
  return (await tx.query<object[]>(`SELECT FROM planned_return p WHERE p.return_id = $1 AND ${IS_NOT_ERASED}`, [returnId])).length === 0;
}

/** Returns whether this traveller is a child, or counts as one. */
export async function isChild(tx: Tx, returnId: string, personRef: string): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM planned_return p JOIN return_revision v USING (return_id, revision) JOIN person n USING (return_id)
      WHERE p.return_id = $1 AND n.person_ref = $2 AND CASE WHEN n.role = 'principal' THEN v.facts ->> 'isChild' = 'yes' ELSE EXISTS (
              SELECT FROM jsonb_array_elements(v.persons) e
               WHERE e ->> 'personRef' = n.person_ref::text AND (e ->> 'ageBand' = ANY ($3) OR e ->> 'countsAsChild' = 'yes')) END`,
    [returnId, personRef, UNDER_18],
  );
  return rows.length > 0;
}

export interface ConsentRow {
  readonly consentId: string;
  readonly returnId: string;
  readonly personRef: string;
  readonly code: ConsentCode;
  readonly given: boolean;
  readonly textVersion: string | null;
  readonly language: string | null;
  readonly at: Date;
  readonly actId: string;
}

export async function insertConsent(tx: Tx, row: ConsentRow): Promise<void> {
  await tx.query(
    `INSERT INTO consent (consent_id, return_id, person_ref, code, given, text_version, language, at, act_id)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
    [row.consentId, row.returnId, row.personRef, row.code, row.given, row.textVersion, row.language, row.at, row.actId],
  );
}

/** Returns whether a traveller has withdrawn or refused consent to this return, with no consent from a later day. */
export async function isConsentMissing(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ missing: boolean }[]>('SELECT is_consent_missing($1) AS missing', [returnId]);
  return rows[0]?.missing ?? true;
}

/** Returns whether consent to this return was ever withdrawn. A refusal without earlier consent is not a withdrawal. */
export async function wasConsentWithdrawn(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ was: boolean }[]>('SELECT consent_withdrawn_within($1) IS NOT NULL AS was', [returnId]);
  return rows[0]?.was ?? true;
}

/** Returns whether this is the person's latest statement on this consent. If two statements have the same time, the refusal counts. */
export async function isLatestStatement(tx: Tx, { consentId, personRef, code, at, given }: ConsentRow): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM consent k WHERE k.person_ref = $1 AND k.code = $2 AND k.consent_id <> $3 AND (k.at > $4 OR (k.at = $4 AND NOT k.given AND $5))
      UNION ALL SELECT FROM active_refusals($1, $2) r WHERE $5 AND r.source = 'own' AND r.said_at >= $4 LIMIT 1`,
    [personRef, code, consentId, at, given],
  );
  return rows.length === 0;
}

export async function isForPresentCountry(tx: Tx, { returnId, at }: ConsentRow): Promise<boolean> {
  const [{ same }] = await tx.query<[{ same: boolean }]>(`SELECT ${sameCountry('$2')} AS same`, [returnId, at]);
  return same;
}

export async function isGuardianRemovedSince(tx: Tx, { personRef, at }: ConsentRow): Promise<boolean> {
  return (await tx.query<object[]>('SELECT WHERE is_guardian_removed_since($1, $2)', [personRef, at])).length > 0;
}

interface ActiveRefusal {
  readonly at: Date;
  readonly source: 'own' | 'former-entry' | 'linked-case';
}

/** Returns the person's refusals of this consent that no later consent has superseded, newest first. */
export const activeRefusals = (tx: Tx, { personRef, code }: ConsentRow): Promise<ActiveRefusal[]> =>
  tx.query('SELECT said_at AS at, source FROM active_refusals($1, $2) ORDER BY 1 DESC', [personRef, code]);

/** Returns the id of the refusal that the person made at exactly this time, if it is on record. */
export async function findRefusal(tx: Tx, returnId: string, personRef: string, code: ConsentCode, at: string): Promise<string | undefined> {
  const rows = await tx.query<{ id: string }[]>(
    'SELECT consent_id AS id FROM consent WHERE return_id = $1 AND person_ref = $2 AND code = $3 AND at = $4 AND NOT given',
    [returnId, personRef, code, new Date(at)],
  );
  return rows[0]?.id;
}

export interface EndedVisits {
  readonly caseRef: string;
  readonly organisation: string;
  readonly personRef: string;
  readonly at: Date;
  /** Set if the person agreed to visits again before the end of the visits was recorded here. */
  /** The details of that consent, as originally given. */
  readonly givenAgain: { readonly happenedAt: string; readonly textVersion?: string; readonly language?: string } | null;
}

/** Returns the persons who asked a partner to end the visits, and whose withdrawal is not recorded here yet. */
export function endedVisits(tx: Tx, { limit, except }: Portion): Promise<EndedVisits[]> {
  return tx.query<EndedVisits[]>(
    `SELECT p.case_ref AS "caseRef", p.organisation, n.person_ref AS "personRef", e.at,
            (SELECT jsonb_strip_nulls(jsonb_build_object('happenedAt', c.at, 'textVersion', c.text_version, 'language', c.language)) FROM consent c
              WHERE c.return_id = e.return_id AND c.person_ref = n.person_ref AND c.code = 'CN-05' AND c.at >= e.at ORDER BY c.at DESC LIMIT 1) AS "givenAgain"
       FROM arrival_event e JOIN planned_return p USING (return_id) JOIN person n ON n.return_id = e.return_id AND n.role = 'principal' AND n.left_at IS NULL
      WHERE e.kind = 'follow-up' AND e.detail @> '{"stopped": true}' AND p.state IN ('arrived', 'in-follow-up', 'closed')
        -- Visits continue after closure. Skips a closed case that is erased and so has no facts, or has a later consent record, which
        -- cannot be repeated there.
        AND (p.state <> 'closed' OR ${IS_NOT_ERASED} AND NOT EXISTS (
              SELECT FROM consent c WHERE c.return_id = e.return_id AND c.person_ref = n.person_ref AND c.code = 'CN-05' AND c.at >= e.at))
        AND NOT EXISTS (SELECT FROM consent c WHERE c.return_id = e.return_id AND c.person_ref = n.person_ref AND c.code = 'CN-05' AND c.at >= e.at AND NOT c.given)
        AND p.case_ref <> ALL ($2)
      ORDER BY e.at LIMIT $1`,
    [limit, except],
  );
}
