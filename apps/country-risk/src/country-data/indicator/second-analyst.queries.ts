import type { Signer } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';

/** A request for a second analyst expires after 72 hours, so that both analysts judge the same situation. */
const isPending = (column: string): string => `$1::timestamptz < ${column} + interval '72 hours'`;

/** Returns the imports that wait for a second analyst, each with the first analyst. */
export async function waitingImports(tx: Tx, at: Date): Promise<ReadonlyMap<string, Signer>> {
  const rows = await tx.query<(Signer & { importId: string })[]>(
    `SELECT import_id AS "importId", requested_by AS "userId", requested_person AS person FROM indicator_import
      WHERE status = 'previewed' AND ${isPending('requested_at')}`,
    [at],
  );
  return new Map(rows.map(({ importId, ...first }) => [importId, first]));
}

export async function requestSecondAnalyst(tx: Tx, importId: string, { userId, person }: Signer, at: Date): Promise<void> {
  const sql = 'UPDATE indicator_import SET requested_by = $2, requested_person = $3, requested_at = $4 WHERE import_id = $1';
  await tx.query(sql, [importId, userId, person ?? null, at]);
}

export async function clearRequest(tx: Tx, importId: string): Promise<void> {
  const sql = 'UPDATE indicator_import SET requested_by = NULL, requested_person = NULL, requested_at = NULL WHERE import_id = $1';
  await tx.query(sql, [importId]);
}

/** Returns the added publishers whose withdrawal waits for a second analyst. */
export async function waitingWithdrawals(tx: Tx, at: Date): Promise<string[]> {
  const sql = `SELECT publisher_id AS id FROM added_publisher WHERE status = 'active' AND ${isPending('withdrawal_asked_at')}`;
  return (await tx.query<{ id: string }[]>(sql, [at])).map(({ id }) => id);
}

/** Records which subjects have an open alert, and returns the difference from the earlier record. */
export async function replaceAlerted(tx: Tx, subjects: readonly string[]): Promise<{ added: string[]; removed: string[] }> {
  const [changes] = await tx.query<[{ added: string[]; removed: string[] }]>(
    `WITH added AS (INSERT INTO second_analyst_alert SELECT unnest($1::text[]) ON CONFLICT DO NOTHING RETURNING subject),
          removed AS (DELETE FROM second_analyst_alert WHERE subject <> ALL ($1) RETURNING subject)
     SELECT ARRAY(SELECT subject FROM added) AS added, ARRAY(SELECT subject FROM removed) AS removed`,
    [subjects],
  );
  return changes;
}
