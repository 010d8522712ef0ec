import type { DataSource } from 'typeorm';
import type { Tx } from '@safeguard/persistence';
import type { Headers } from './envelope.js';

/** An outgoing message, as a row of `outbox`. */
export interface OutboxRow {
  readonly outboxId: string;
  readonly exchange: string;
  readonly routingKey: string;
  readonly headers: Headers;
  readonly body: Buffer;
  /** How often the broker has failed to accept the message. */
  readonly attempts: number;
}

/**
 * Inserts all rows with one constant statement. The bodies are sent as one binary parameter that the database splits, because a bytea array
 * would be hex-encoded at twice the size.
 */
const INSERT = `
  INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until)
  SELECT id, exchange, routing_key, headers, substring($7::bytea FROM start FOR size), clock_timestamp() + make_interval(secs => $8)
  FROM unnest($1::uuid[], $2::text[], $3::text[], $4::jsonb[], $5::int[], $6::int[]) AS row (id, exchange, routing_key, headers, start, size)`;

/** The maximum number of rows per statement, which keeps one parameter within megabytes. */
const MAX_ROWS_PER_INSERT = 1_000;

export async function insertRows(tx: Tx, rows: readonly OutboxRow[], leaseMs: number): Promise<void> {
  for (let from = 0; from < rows.length; from += MAX_ROWS_PER_INSERT) {
    const part = rows.slice(from, from + MAX_ROWS_PER_INSERT);
    let end = 1;
    const starts = part.map((row) => (end += row.body.length) - row.body.length);
    await tx.query(INSERT, [
      part.map((row) => row.outboxId),
      part.map((row) => row.exchange),
      part.map((row) => row.routingKey),
      part.map((row) => JSON.stringify(row.headers)),
      starts,
      part.map((row) => row.body.length),
      Buffer.concat(part.map((row) => row.body)),
      leaseMs / 1000,
    ]);
  }
}

/** Queues dead letters for replay with their bodies unchanged. The next sweep takes them at once. */
export async function insertReplays(
  tx: Tx,
  queue: string,
  replays: readonly { readonly outboxId: string; readonly deadLetterId: string; readonly headers: Record<string, unknown> }[],
): Promise<void> {
  await tx.query(
    `INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until)
     SELECT row.outbox_id, '', $1, row.headers, letter.body, clock_timestamp()
     FROM unnest($2::uuid[], $3::uuid[], $4::jsonb[]) AS row (outbox_id, dead_letter_id, headers) JOIN dead_letter AS letter USING (dead_letter_id)`,
    [queue, replays.map((row) => row.outboxId), replays.map((row) => row.deadLetterId), replays.map((row) => JSON.stringify(row.headers))],
  );
}

/**
 * Uses an array instead of `IN`, here and below. In a plan made for an empty table, a sub-select and its limit run again for every row (ADR
 * 0016).
 */
export async function extendLeases(source: DataSource, ids: readonly string[], leaseMs: number): Promise<void> {
  await source.query(
    `UPDATE outbox SET leased_until = clock_timestamp() + make_interval(secs => $2)
     WHERE outbox_id = ANY (ARRAY(SELECT outbox_id FROM outbox WHERE outbox_id = ANY($1::uuid[]) ORDER BY outbox_id FOR UPDATE SKIP LOCKED))`,
    [ids, leaseMs / 1000],
  );
}

/**
 * Postpones by one second the rows that the broker did not accept. The `rejected` rows back off for up to a minute, so that they do not
 * delay others.
 */
export async function postpone(source: DataSource, ids: readonly string[], rejected: readonly string[]): Promise<void> {
  await source.query(
    `UPDATE outbox SET attempts = least(attempts + 1, 1000), leased_until = clock_timestamp()
       + CASE WHEN outbox_id = ANY($2::uuid[]) THEN least(60, power(2, least(attempts, 10))) ELSE 1 END * interval '1 second'
     WHERE outbox_id = ANY (ARRAY(SELECT outbox_id FROM outbox WHERE outbox_id = ANY($1::uuid[]) ORDER BY outbox_id FOR UPDATE))`,
    [ids, rejected],
  );
}

/** Takes the rows whose lease has expired, oldest first. Skips rows that another replica is taking. */
export async function takeExpired(source: DataSource, limit: number, leaseMs: number): Promise<OutboxRow[]> {
  const result: unknown = await source.query(
    `UPDATE outbox SET leased_until = clock_timestamp() + make_interval(secs => $2)
     WHERE outbox_id = ANY (ARRAY(
       SELECT outbox_id FROM outbox WHERE leased_until < statement_timestamp() ORDER BY leased_until LIMIT $1 FOR UPDATE SKIP LOCKED))
     RETURNING outbox_id AS "outboxId", exchange, routing_key AS "routingKey", headers, body, attempts`,
    [limit, leaseMs / 1000],
  );
  return (result as [OutboxRow[], number])[0]; // TypeORM returns [rows, count] for an UPDATE.
}

export async function outboxDepth(source: DataSource): Promise<{ rows: number; ageSeconds: number; deadLetters: number }> {
  const result: unknown = await source.query(
    `SELECT count(*)::int AS rows, coalesce(extract(epoch FROM clock_timestamp() - min(created_at)), 0)::float8 AS "ageSeconds",
            (SELECT count(*)::int FROM dead_letter WHERE settled_at IS NULL) AS "deadLetters"
     FROM outbox`,
  );
  return (result as [{ rows: number; ageSeconds: number; deadLetters: number }])[0];
}

/** Whether the outbox has at least this many rows. Does not count further. */
export async function outboxHasAtLeast(dataSource: DataSource, rows: number): Promise<boolean> {
  return (await dataSource.query<unknown[]>('SELECT FROM outbox OFFSET $1 LIMIT 1', [rows - 1])).length > 0;
}
