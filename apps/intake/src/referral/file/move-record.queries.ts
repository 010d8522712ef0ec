import type { Tx } from '@safeguard/persistence';

export async function moveRecord(tx: Tx, recordId: string, attachedId: string, sealed: Buffer | null): Promise<void> {
  await tx.query('SELECT move_referral_record($1, $2, $3)', [recordId, attachedId, sealed]);
}
