import type { Tx } from '@safeguard/persistence';
import type { EncryptedText } from '../../vault/identity-vault/encrypted-values.js';
import type { NotifiableDecision } from './decision-to-notify.js';

/** Returns the reasons that a decision's signatories wrote for the person, in the order of signing. */
export function signaturesOf(tx: Tx, returnId: string, { revision, attempt, outcome }: NotifiableDecision): Promise<EncryptedText[]> {
  return tx.query<EncryptedText[]>(
    `SELECT d.act_id AS "actId", a.sealed FROM decision d JOIN act a ON a.act_id = d.act_id
      WHERE d.return_id = $1 AND d.revision = $2 AND d.attempt = $3 AND d.outcome = $4 ORDER BY d.step`,
    [returnId, revision, attempt, outcome],
  );
}
