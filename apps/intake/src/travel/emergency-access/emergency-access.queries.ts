import type { Tx } from '@safeguard/persistence';

/** `sealed` null: the person was erased. */
export interface SealedIdentity {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
  readonly sealed: Buffer | null;
}

/**
 * Persons whose identity the caller may open now: row-level security decides. With them who was erased, so that nobody looks for more.
 * `consent`: only those who agree to that. An emergency that is open besides shows everybody to the database.
 */
export function openIdentities(tx: Tx, returnId: string, consent: 'CN-06' | null): Promise<SealedIdentity[]> {
  return tx.query<SealedIdentity[]>(
    `SELECT n.person_ref AS "personRef", n.role, i.sealed FROM person n LEFT JOIN person_identity i USING (person_ref)
      WHERE n.return_id = $1 AND n.left_at IS NULL AND (i.person_ref IS NOT NULL OR n.erased_at IS NOT NULL)
        AND ($2::text IS NULL OR is_consent_valid(n.return_id, n.person_ref, $2)) ORDER BY n.role DESC, n.person_ref`,
    [returnId, consent],
  );
}

export async function isEmergencyOpen(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ open: boolean }[]>('SELECT is_open_in_emergency($1) AS open', [returnId]);
  return rows[0]?.open ?? false;
}

/** Whether the principal agrees to be known to a partner. Of the others, row-level security shows a partner those who do. */
export async function partnerMayKnow(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ agreed: boolean }[]>('SELECT partner_may_know($1, NULL) AS agreed', [returnId]);
  return rows[0]?.agreed ?? false;
}
