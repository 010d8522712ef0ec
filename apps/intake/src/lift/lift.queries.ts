import type { Tx } from '@safeguard/persistence';
import type { Counselling } from './lift-refusals.js';

/** The named counselling records (EV-13) of the person who returns that are favourable and not taken back. */
export function counsellingOf(tx: Tx, returnId: string, evidenceIds: readonly string[]): Promise<Counselling[]> {
  return tx.query<Counselling[]>(
    `SELECT e.evidence_id AS "evidenceId", e.valid_from::text AS "validFrom", e.valid_until::text AS "validUntil" FROM evidence e
      WHERE e.return_id = $1 AND e.evidence_id = ANY ($2::uuid[]) AND e.kind = 'EV-13' AND e.outcome = 'favourable' AND e.basis <> 'stated'
        AND NOT EXISTS (SELECT FROM person n WHERE n.return_id = $1 AND n.role = 'principal' AND n.left_at IS NULL AND n.person_ref <> ALL (persons_concerned(e)))
        AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)`,
    [returnId, evidenceIds],
  );
}

export interface FirstLift {
  readonly actId: string;
  /** What the act says in words. */
  readonly sealed: Buffer | null;
  readonly signedBy: string;
  readonly counselling: readonly string[];
}

/** The signatures a lift of this revision has so far, oldest first. */
export function liftsOf(tx: Tx, returnId: string, revision: number, safeguard: string): Promise<FirstLift[]> {
  return tx.query<FirstLift[]>(
    `SELECT l.signed_by AS "signedBy", l.counselling, l.act_id AS "actId", w.sealed
       FROM lift l JOIN act w ON w.act_id = l.act_id
      WHERE l.return_id = $1 AND l.revision = $2 AND l.safeguard = $3
        AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = l.return_id AND a.retracts = l.act_id)
      ORDER BY l.signed_at, l.lift_id`,
    [returnId, revision, safeguard],
  );
}
