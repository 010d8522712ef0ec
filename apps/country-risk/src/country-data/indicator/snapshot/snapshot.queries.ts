import type { Tx } from '@safeguard/persistence';
import { SNAPSHOT_SOURCE } from './snapshot.js';

export async function snapshotImports(tx: Tx): Promise<Set<string>> {
  const rows = await tx.query<{ id: string }[]>('SELECT import_id AS id FROM indicator_import WHERE source = $1', [SNAPSHOT_SOURCE]);
  return new Set(rows.map(({ id }) => id));
}
