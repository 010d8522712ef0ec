import type { Tx } from '@safeguard/persistence';

/** A person's encrypted identity. `sealed` is null if the person was erased. */
export interface EncryptedIdentity {
  readonly personRef: string;
  readonly role: 'principal' | 'accompanying';
  readonly sealed: Buffer | null;
}

/**
 * Returns the persons whose identity row-level security lets the caller read now. Erased persons are included, so that the caller does not
 * look for them elsewhere. `consent` limits the result to persons who gave that consent, because an active emergency access would otherwise
 * expose everybody.
 */
export function accessibleIdentities(tx: Tx, returnId: string, consent: 'CN-06' | null): Promise<EncryptedIdentity[]> {
  return tx.query<EncryptedIdentity[]>(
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

/**
 * Whether the principal consents to being identified to a partner. Row-level security shows a partner only the companions who also consent.
 */
export async function partnerMayKnow(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<{ agreed: boolean }[]>('SELECT partner_may_know($1, NULL) AS agreed', [returnId]);
  return rows[0]?.agreed ?? false;
}
