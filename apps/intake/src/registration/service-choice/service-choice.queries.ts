import { FAMILY_TRACING } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

/** Whether the person has refused family tracing, on this or a linked case, and not consented since. */
export async function hasRefusedTracing(tx: Tx, returnId: string): Promise<boolean> {
  return (await tx.query<unknown[]>('SELECT FROM tracing_refusals($1) WHERE is_no', [returnId])).length > 0;
}

/** Whether the current revision adds family tracing although the consent to it is no longer valid. */
export async function addsUnwantedTracing(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM planned_return p JOIN return_revision v USING (return_id, revision)
      WHERE p.return_id = $1 AND $2 = ANY (v.added_services) AND EXISTS (SELECT FROM tracing_refusals($1))`,
    [returnId, FAMILY_TRACING],
  );
  return rows.length > 0;
}

/**
 * Whether no person has joined the return since `at` and its destination is unchanged. For a time before registration, the first revision
 * is used.
 */
export async function isSameReturnSince(tx: Tx, returnId: string, at: Date): Promise<boolean> {
  const [{ same }] = await tx.query<[{ same: boolean }]>(
    'SELECT choice_holds($1, coalesce(max(revision), 1)) AS same FROM return_revision WHERE return_id = $1 AND recorded_at <= $2',
    [returnId, at],
  );
  return same;
}

export const casesWithRefusedTracing = (tx: Tx, { limit, except }: Portion): Promise<{ caseRef: string; organisation: string }[]> =>
  tx.query('SELECT case_ref AS "caseRef", organisation FROM cases_with_refused_tracing() WHERE case_ref <> ALL ($2) LIMIT $1', [
    limit,
    except,
  ]);
