import type { FactName, Facts } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { UnplannedStop } from '../../case/clearance/unplanned-stop.js';

/** Returns the facts of the last revision in which the person consented to informing the destination's authorities (F-CO-09). */
export async function factsWhenAgreed(tx: Tx, returnId: string): Promise<Facts | undefined> {
  const rows = await tx.query<{ facts: Facts }[]>(
    `SELECT facts FROM return_revision WHERE return_id = $1 AND facts ->> 'shareWithOriginAuthorities' = 'yes' ORDER BY revision DESC LIMIT 1`,
    [returnId],
  );
  return rows[0]?.facts;
}

/**
 * Returns the newest consent to CN-03 if a guardian gave it. A consent recorded only as a fact dates from the first revision that holds it.
 * It counts as a guardian's unless the person was an adult then.
 */
export async function latestGuardianConsent(tx: Tx, returnId: string): Promise<{ at: Date; isRemovedSince: boolean } | undefined> {
  const rows = await tx.query<{ at: Date; isRemovedSince: boolean }[]>(
    `SELECT y.at, is_guardian_removed_since(n.person_ref, y.at) AS "isRemovedSince" FROM person n CROSS JOIN LATERAL (
       SELECT 0 AS rank, k.at, t.whose = 'guardian' AS is_guardians FROM consent k JOIN act t USING (act_id)
        WHERE k.person_ref = n.person_ref AND k.code = 'CN-03' AND k.given
       UNION ALL SELECT v.revision, v.recorded_at, NOT v.facts @> '{"isChild": "no"}' FROM return_revision v
        WHERE v.return_id = $1 AND v.facts ->> 'shareWithOriginAuthorities' = 'yes'
       ORDER BY rank, at DESC, is_guardians DESC LIMIT 1) y
      WHERE n.return_id = $1 AND n.role = 'principal' AND n.left_at IS NULL AND y.is_guardians`,
    [returnId],
  );
  return rows[0];
}

/** Returns the facts in `names` that had the `stated` value in any earlier revision. */
export async function heldBefore(tx: Tx, returnId: string, names: readonly FactName[], stated: Facts): Promise<FactName[]> {
  if (names.length === 0) return [];
  const rows = await tx.query<{ name: FactName }[]>(
    `SELECT name FROM unnest($2::text[]) f (name)
      WHERE EXISTS (SELECT FROM return_revision v WHERE v.return_id = $1 AND v.facts -> f.name = $3::jsonb -> f.name)`,
    [returnId, names, JSON.stringify(stated)],
  );
  return rows.map(({ name }) => name);
}

export function unplannedStops(tx: Tx, returnId: string): Promise<UnplannedStop[]> {
  return tx.query('SELECT stop, place FROM unplanned_stops($1)', [returnId]);
}

/** An evidence record's encrypted issuer and document reference, in base64. */
interface EncryptedSource {
  readonly evidenceId: string;
  readonly issuer: string | null;
  readonly document: string | null;
}

/** Returns the issuer and reference of these records, newest first. Covers only records that the caller could retract and file again. */
export function encryptedSources(tx: Tx, returnId: string, evidenceIds: readonly string[], by: Caller): Promise<EncryptedSource[]> {
  return tx.query(
    `SELECT e.evidence_id AS "evidenceId", e.issuer, e.document FROM evidence e JOIN act a USING (act_id)
      WHERE e.return_id = $1 AND e.evidence_id = ANY ($2) AND a.organisation = $3 AND coalesce(e.issuer_user, $4) = $4 ORDER BY e.revision DESC`,
    [returnId, evidenceIds, by.organisation, by.userId],
  );
}
