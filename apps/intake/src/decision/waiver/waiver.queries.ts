import type { Tx } from '@safeguard/persistence';

export interface StoredWaiverSignature {
  readonly actId: string;
  /** The action's encrypted text. */
  readonly sealed: Buffer | null;
  readonly signedBy: string;
  readonly counselling: readonly string[];
}

/** Returns the unretracted signatures on this safeguard's waiver for this revision, oldest first. */
export function findWaiverSignatures(tx: Tx, returnId: string, revision: number, safeguard: string): Promise<StoredWaiverSignature[]> {
  return tx.query<StoredWaiverSignature[]>(
    `SELECT l.signed_by AS "signedBy", l.counselling, l.act_id AS "actId", w.sealed
       FROM lift l JOIN act w ON w.act_id = l.act_id
      WHERE l.return_id = $1 AND l.revision = $2 AND l.safeguard = $3
        AND NOT EXISTS (SELECT FROM act a WHERE a.return_id = l.return_id AND a.retracts = l.act_id)
      ORDER BY l.signed_at, l.lift_id`,
    [returnId, revision, safeguard],
  );
}
