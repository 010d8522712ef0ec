import type { FactName, Facts } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import type { UnplannedStop } from '../../case/clearance/unplanned-stop.js';

/** The facts of the last revision in which she agreed that the authorities of the destination are told (F-CO-09). */
export async function factsWhenAgreed(tx: Tx, returnId: string): Promise<Facts | undefined> {
  const rows = await tx.query<{ facts: Facts }[]>(
    `SELECT facts FROM return_revision WHERE return_id = $1 AND facts ->> 'shareWithOriginAuthorities' = 'yes' ORDER BY revision DESC LIMIT 1`,
    [returnId],
  );
  return rows[0]?.facts;
}

/**
 * The newest yes to CN-03, if it is a guardian's. Where it is only a fact, it dates from the first revision that holds it, and is taken
 * for a guardian's unless she was an adult then.
 */
export async function guardiansYes(tx: Tx, returnId: string): Promise<{ at: Date; isRemovedSince: boolean } | undefined> {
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

/** Those of `names` that any revision so far has held as they are `stated`. */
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

/** In base64. */
interface SealedSource {
  readonly evidenceId: string;
  readonly issuer: string | null;
  readonly document: string | null;
}

/** Issuer and reference of these records, the newest first. Only of those that the caller could retract to file them anew. */
export function sealedSources(tx: Tx, returnId: string, evidenceIds: readonly string[], by: Caller): Promise<SealedSource[]> {
  return tx.query(
    `SELECT e.evidence_id AS "evidenceId", e.issuer, e.document FROM evidence e JOIN act a USING (act_id)
      WHERE e.return_id = $1 AND e.evidence_id = ANY ($2) AND a.organisation = $3 AND coalesce(e.issuer_user, $4) = $4 ORDER BY e.revision DESC`,
    [returnId, evidenceIds, by.organisation, by.userId],
  );
}
