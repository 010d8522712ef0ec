import { DATABASE_COPY_ID } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';

/** If the database is a different copy than at the last start, events are numbered from `version` on. */
export async function recordDatabaseCopy(tx: Tx, version: number): Promise<void> {
  await tx.query(
    `INSERT INTO database_copy AS c (mark) ${DATABASE_COPY_ID}
     ON CONFLICT (only_row) DO UPDATE SET mark = excluded.mark, counts_from = $1 WHERE c.mark <> excluded.mark`,
    [version],
  );
}
