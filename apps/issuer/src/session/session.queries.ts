import type { Tx } from '@safeguard/persistence';

export async function deleteRecordsOfAccount(tx: Tx, account: Buffer): Promise<void> {
  await tx.query('DELETE FROM provider_record WHERE account_hash = $1', [account]);
}
