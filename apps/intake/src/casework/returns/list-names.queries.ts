import type { Tx } from '@safeguard/persistence';

export interface EncryptedPrincipal {
  readonly returnId: string;
  readonly personRef: string;
  readonly sealed: Buffer;
}

/** The encrypted identity of each return's principal, where one is on file. */
export function loadPrincipals(tx: Tx, returnIds: readonly string[]): Promise<EncryptedPrincipal[]> {
  return tx.query<EncryptedPrincipal[]>(
    `SELECT n.return_id AS "returnId", n.person_ref AS "personRef", i.sealed
       FROM person n JOIN person_identity i USING (person_ref)
      WHERE n.return_id = ANY ($1) AND n.role = 'principal' AND n.left_at IS NULL AND n.erased_at IS NULL AND i.sealed IS NOT NULL`,
    [returnIds],
  );
}
