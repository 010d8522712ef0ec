import { FAMILY_TRACING } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** A no of hers to family tracing that no yes has ended. */
export async function hasNoToTracing(tx: Tx, returnId: string): Promise<boolean> {
  return (await tx.query<unknown[]>('SELECT FROM tracing_refusals($1) WHERE is_no', [returnId])).length > 0;
}

/** The current revision adds family tracing, and her yes to it no longer stands. */
export async function addsUnwantedTracing(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM planned_return p JOIN return_revision v USING (return_id, revision)
      WHERE p.return_id = $1 AND $2 = ANY (v.added_services) AND EXISTS (SELECT FROM tracing_refusals($1))`,
    [returnId, FAMILY_TRACING],
  );
  return rows.length > 0;
}

/** Since then nobody has come onto the return, and it leads to the same place. Before its registration it was as registered. */
export async function isSameReturnSince(tx: Tx, returnId: string, at: Date): Promise<boolean> {
  const [{ same }] = await tx.query<[{ same: boolean }]>(
    'SELECT choice_holds($1, coalesce(max(revision), 1)) AS same FROM return_revision WHERE return_id = $1 AND recorded_at <= $2',
    [returnId, at],
  );
  return same;
}
