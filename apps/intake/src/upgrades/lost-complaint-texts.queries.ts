import type { Tx } from '@safeguard/persistence';

export interface UncheckedComplaint {
  readonly complaintId: string;
  readonly body: string;
}

export const uncheckedComplaints = (tx: Tx, limit: number): Promise<UncheckedComplaint[]> =>
  tx.query('SELECT complaint_id AS "complaintId", body FROM complaint WHERE has_lost_text IS NULL LIMIT $1', [limit]);

export const encryptedEntries = (tx: Tx, complaintId: string): Promise<{ entryId: string; sealed: Buffer }[]> =>
  tx.query('SELECT entry_id AS "entryId", sealed FROM complaint_entry WHERE complaint_id = $1 AND sealed IS NOT NULL', [complaintId]);

export async function markChecked(tx: Tx, complaintId: string, lostEntryIds: readonly string[]): Promise<void> {
  await tx.query('UPDATE complaint SET has_lost_text = $2 WHERE complaint_id = $1', [complaintId, lostEntryIds.length > 0]);
  await tx.query('UPDATE complaint_entry SET is_text_lost = true WHERE entry_id = ANY ($1::uuid[])', [lostEntryIds]);
}
