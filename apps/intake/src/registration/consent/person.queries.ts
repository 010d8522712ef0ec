import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { ConsentCode } from '../../person/consent-facts.js';
import { sameCountry } from './same-country-sql.js';

/** Of `planned_return p`. */
const IS_KEPT = `NOT EXISTS (SELECT FROM erasure x WHERE x.return_id = p.return_id AND x.part = 'file')`;

/** The erasure of the file can lapse no more. Unlike the erasure itself, whoever was let into the case sees this too. */
export async function isEverybodyErased(tx: Tx, returnId: string): Promise<boolean> {
  return (
    (await tx.query<object[]>('SELECT FROM person WHERE return_id = $1 HAVING bool_and(erased_at IS NOT NULL)', [returnId])).length > 0
  );
}

export async function isErased(tx: Tx, returnId: string): Promise<boolean> {
  return (await tx.query<object[]>(`SELECT FROM planned_return p WHERE p.return_id = $1 AND ${IS_KEPT}`, [returnId])).length === 0;
}

/** Whoever returns is a child, or counts as one. */
export async function isOfChild(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM planned_return p JOIN return_revision v USING (return_id, revision) WHERE p.return_id = $1 AND v.facts ->> 'isChild' = 'yes'`,
    [returnId],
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

/** Whether somebody who travels took the consent to this return back, or refused it, and no consent of a later day speaks for that person. */
export async function isConsentMissing(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ missing: boolean }[]>('SELECT is_consent_missing($1) AS missing', [returnId]);
  return rows[0]?.missing ?? true;
}

/** Whether any consent to this return was ever taken back; whoever says no without having agreed refuses. */
export async function wasConsentTakenBack(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ was: boolean }[]>('SELECT consent_withdrawn_within($1) IS NOT NULL AS was', [returnId]);
  return rows[0]?.was ?? true;
}

/** Whether nothing that this person said later is on record of that consent; of two words at one instant the no counts. */
export async function isNewestWord(tx: Tx, { consentId, personRef, code, at, given }: ConsentRow): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM consent k WHERE k.person_ref = $1 AND k.code = $2 AND k.consent_id <> $3 AND (k.at > $4 OR (k.at = $4 AND NOT k.given AND $5))
      UNION ALL SELECT WHERE $5 AND sharing_withdrawn_by_fact_at($1, $2) >= $4 LIMIT 1`,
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

/** Whether the last word of this person on it, up to then, was a no. */
export async function isAfterNo(tx: Tx, { personRef, code, at }: Pick<ConsentRow, 'personRef' | 'code' | 'at'>): Promise<boolean> {
  const rows = await tx.query<{ given: boolean }[]>(
    'SELECT given FROM consent WHERE person_ref = $1 AND code = $2 AND at <= $3 ORDER BY at DESC, given LIMIT 1',
    [personRef, code, at],
  );
  return rows[0]?.given === false;
}

/** Of a yes that is not on record yet: whether it follows one that she took back as a fact. */
export async function isGivenAgain(tx: Tx, { personRef, code, at }: ConsentRow): Promise<boolean> {
  return (await tx.query<object[]>('SELECT WHERE sharing_withdrawn_by_fact_at($1, $2) < $3', [personRef, code, at])).length > 0;
}

/** When she said a no that still stands from before a correction gave her this reference. */
export async function formerNoAt(tx: Tx, { personRef, code }: ConsentRow): Promise<Date | null> {
  const [{ at }] = await tx.query<[{ at: Date | null }]>('SELECT former_refusal_at($1, $2) AS at', [personRef, code]);
  return at;
}

/** Whether a no on another file of hers counts on this one. */
export async function isRefusedElsewhere(tx: Tx, { returnId, personRef, code }: ConsentRow): Promise<boolean> {
  const rows = await tx.query<{ refused: boolean }[]>('SELECT is_refused_elsewhere($1, $2, $3) AS refused', [returnId, personRef, code]);
  return rows[0]?.refused ?? true;
}

/** Of a yes that is on record: whether it ends for her other files a no on this one, also one that was only a fact. */
export async function endsNoToSharing(tx: Tx, consentId: string): Promise<boolean> {
  const rows = await tx.query<{ ends: boolean }[]>('SELECT ends_sharing_refusal($1) AS ends', [consentId]);
  return rows[0]?.ends ?? true;
}

export interface EndedVisits {
  readonly caseRef: string;
  readonly organisation: string;
  readonly personRef: string;
  readonly at: Date;
  /** When the person agreed to visits again, before the end of them was on record here. */
  /** As it was said then. */
  readonly givenAgain: { readonly happenedAt: string; readonly textVersion?: string; readonly language?: string } | null;
}

/** Who told a partner to end the visits, which is not on record here yet. */
export function endedVisits(tx: Tx, { limit, except }: Portion): Promise<EndedVisits[]> {
  return tx.query<EndedVisits[]>(
    `SELECT p.case_ref AS "caseRef", p.organisation, n.person_ref AS "personRef", e.at,
            (SELECT jsonb_strip_nulls(jsonb_build_object('happenedAt', c.at, 'textVersion', c.text_version, 'language', c.language)) FROM consent c
              WHERE c.return_id = e.return_id AND c.person_ref = n.person_ref AND c.code = 'CN-05' AND c.at >= e.at ORDER BY c.at DESC LIMIT 1) AS "givenAgain"
       FROM arrival_event e JOIN planned_return p USING (return_id) JOIN person n ON n.return_id = e.return_id AND n.role = 'principal' AND n.left_at IS NULL
      WHERE e.kind = 'follow-up' AND e.detail @> '{"stopped": true}' AND p.state IN ('arrived', 'in-follow-up', 'closed')
        -- Visits outlast the closing; a yes is not said again on a closed case, and an erased one has no facts.
        AND (p.state <> 'closed' OR ${IS_KEPT} AND NOT EXISTS (
              SELECT FROM consent c WHERE c.return_id = e.return_id AND c.person_ref = n.person_ref AND c.code = 'CN-05' AND c.at >= e.at))
        AND NOT EXISTS (SELECT FROM consent c WHERE c.return_id = e.return_id AND c.person_ref = n.person_ref AND c.code = 'CN-05' AND c.at >= e.at AND NOT c.given)
        AND p.case_ref <> ALL ($2)
      ORDER BY e.at LIMIT $1`,
    [limit, except],
  );
}
