import { WHICH_COPY } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';

/** Where this is another copy of the database than at the last start, events are counted from `version` on. */
export async function noteCopy(tx: Tx, version: number): Promise<void> {
  await tx.query(
    `INSERT INTO database_copy AS c (mark) ${WHICH_COPY}
     ON CONFLICT (only_row) DO UPDATE SET mark = excluded.mark, counts_from = $1 WHERE c.mark <> excluded.mark`,
    [version],
  );
}
