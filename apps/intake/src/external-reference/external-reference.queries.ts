import type { Tx } from '@safeguard/persistence';
import type { ExternalReference } from '../planned-return/read-return.js';

/** Whether who it is about is erased, or about to be. Whoever erases waits for whoever asked, and then takes away what they left. */
export async function isErasedOnceLocked(tx: Tx, returnId: string): Promise<boolean> {
  await tx.query('SELECT FROM planned_return WHERE return_id = $1 FOR KEY SHARE', [returnId]);
  const rows = await tx.query<unknown[]>(`SELECT FROM erasure WHERE return_id = $1 AND part = 'file'`, [returnId]);
  return rows.length > 0;
}

/** That the case has a key, of which the log now holds a commitment: a key that no case claims is destroyed after a week. */
export async function noteKey(tx: Tx, returnId: string, at: Date): Promise<void> {
  await tx.query('INSERT INTO case_key (return_id, created_at) VALUES ($1, $2) ON CONFLICT DO NOTHING', [returnId, at]);
}

/** Puts the number on the return; false where another return of the organisation has it. */
export async function putReference(
  tx: Tx,
  organisation: string,
  returnId: string,
  { system, number }: ExternalReference,
): Promise<boolean> {
  await tx.query(
    `INSERT INTO external_reference (organisation, system, number, return_id) VALUES ($1, $2, $3, $4)
     ON CONFLICT ON CONSTRAINT external_reference_once DO NOTHING`,
    [organisation, system, number, returnId],
  );
  const rows = await tx.query<{ return_id: string }[]>(
    'SELECT return_id FROM external_reference WHERE organisation = $1 AND system = $2 AND number = $3',
    [organisation, system, number],
  );
  return rows[0]?.return_id === returnId;
}

export async function dropReference(
  tx: Tx,
  organisation: string,
  returnId: string,
  { system, number }: ExternalReference,
): Promise<boolean> {
  const dropped = await tx.query<[unknown, number]>(
    'DELETE FROM external_reference WHERE organisation = $1 AND system = $2 AND number = $3 AND return_id = $4',
    [organisation, system, number, returnId],
  );
  return dropped[1] > 0;
}
