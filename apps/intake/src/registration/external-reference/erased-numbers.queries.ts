import type { Tx } from '@safeguard/persistence';

export interface OwnedNumber {
  readonly organisation: string;
  readonly system: string;
  readonly number: string;
}

/** Returns a case's file numbers, excluding the digests that identify imported rows without a number. */
export function fileNumbersOf(tx: Tx, returnId: string): Promise<OwnedNumber[]> {
  return tx.query(`SELECT organisation, system, number FROM external_reference WHERE return_id = $1 AND system NOT LIKE 'import:%'`, [
    returnId,
  ]);
}

export async function insertErased(tx: Tx, organisation: string, digest: string): Promise<void> {
  await tx.query('INSERT INTO erased_number (organisation, digest) VALUES ($1, $2) ON CONFLICT DO NOTHING', [organisation, digest]);
}

export async function erasedDigests(tx: Tx, organisation: string, digests: readonly string[]): Promise<Set<string>> {
  const rows = await tx.query<{ digest: string }[]>('SELECT digest FROM erased_number WHERE organisation = $1 AND digest = ANY ($2)', [
    organisation,
    digests,
  ]);
  return new Set(rows.map(({ digest }) => digest));
}
