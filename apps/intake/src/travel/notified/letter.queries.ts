import type { Tx } from '@safeguard/persistence';
import type { SealedText } from '../../vault/identity-vault/sealed-values.js';
import type { Told } from './decision-to-notify.js';

/** What those who signed a decision wrote for the person, in the order in which they signed. */
export function signaturesOf(tx: Tx, returnId: string, { revision, attempt, outcome }: Told): Promise<SealedText[]> {
  return tx.query<SealedText[]>(
    `SELECT d.act_id AS "actId", a.sealed FROM decision d JOIN act a ON a.act_id = d.act_id
      WHERE d.return_id = $1 AND d.revision = $2 AND d.attempt = $3 AND d.outcome = $4 ORDER BY d.step`,
    [returnId, revision, attempt, outcome],
  );
}
