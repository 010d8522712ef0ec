import type { Tx } from '@safeguard/persistence';
import { ENTRY_COLUMNS } from '../log/entry-bytes.js';
import type { EntryRow } from '../log/entry-bytes.js';

/** Returns the audit entries of these actions. `leafIndex` is null until the entry has been added to the log. */
export function entriesOfActions(
  tx: Tx,
  subject: string,
  actIds: readonly string[],
): Promise<(EntryRow & { readonly actId: string; readonly leafIndex: string | null })[]> {
  return tx.query(
    `SELECT ${ENTRY_COLUMNS}, e.detail ->> 'actId' AS "actId",
            (SELECT l.leaf_index FROM audit_leaf l WHERE l.audit_entry_id = e.audit_entry_id)::text AS "leafIndex"
       FROM audit_entry e WHERE e.subject = $1 AND e.detail ? 'act' AND e.detail ->> 'actId' = ANY ($2) ORDER BY e.audit_entry_id`,
    [subject, actIds],
  );
}
