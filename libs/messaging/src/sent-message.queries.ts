import { isUuid, NIL_UUID, ReturnErased } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { DataSource } from 'typeorm';
import type { OutboxRow } from './outbox.queries.js';
import { LIVE_EXCHANGE } from './topology.js';

const STEP = 2_000;
const CASE_FIELD = Buffer.from('"caseRef":"');

/** An outbox row that the broker confirmed. */
export interface SentRow {
  readonly outboxId: string;
  readonly caseRef: string | null;
}

/**
 * Finds a message's case without parsing the body. A message about several cases gets no case, so that erasing one of them does not delete
 * the message.
 */
export function sentRowOf({ outboxId, body }: OutboxRow): SentRow {
  const start = body.indexOf(CASE_FIELD) + CASE_FIELD.length;
  const namesOneCase = start >= CASE_FIELD.length && !body.includes(CASE_FIELD, start);
  const caseRef = namesOneCase ? body.toString('latin1', start, start + NIL_UUID.length) : null;
  return { outboxId, caseRef: isUuid(caseRef) ? caseRef : null };
}

/**
 * Moves confirmed rows out of the outbox, and drops the hints for browsers. It does not wait for the disk: a row that a crash brings
 * back is sent once more, and its consumers ignore the duplicate.
 */
export async function moveToSent(source: DataSource, rows: readonly SentRow[]): Promise<void> {
  await source.query(
    `WITH unhurried AS MATERIALIZED (SELECT set_config('synchronous_commit', 'off', true)),
       sent AS (DELETE FROM outbox USING unhurried WHERE outbox_id = ANY($1::uuid[]) RETURNING outbox.*)
     INSERT INTO sent_message (created_at, outbox_id, case_ref, exchange, routing_key, headers, body)
     SELECT created_at, outbox_id, ($2::uuid[])[array_position($1::uuid[], outbox_id)], exchange, routing_key, headers, body
     FROM sent WHERE exchange <> $3 ON CONFLICT DO NOTHING`,
    [rows.map(({ outboxId }) => outboxId), rows.map(({ caseRef }) => caseRef), LIVE_EXCHANGE],
  );
}

/** The rows keep their creation time. They are sent oldest first, and resending does not extend their retention. */
const MOVE_BACK = `
  WITH step AS MATERIALIZED (
         SELECT ctid AS place, created_at, outbox_id FROM sent_message WHERE (created_at, outbox_id) > ($1::timestamptz, $2::uuid)
         ORDER BY created_at, outbox_id LIMIT ${String(STEP)}),
       taken AS (DELETE FROM sent_message WHERE ctid = ANY (ARRAY(SELECT place FROM step)) RETURNING *),
       queued AS (
         INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until, created_at)
         SELECT outbox_id, exchange, routing_key, headers, body, created_at, created_at FROM taken ON CONFLICT DO NOTHING)
  SELECT created_at::text AS at, outbox_id AS id, (SELECT count(*)::int FROM step) AS seen, (SELECT count(*)::int FROM taken) AS moved
  FROM step ORDER BY created_at DESC, outbox_id DESC LIMIT 1`;

/** Moves every stored message back into the outbox, and returns their number. */
export async function moveBackToOutbox(source: DataSource): Promise<number> {
  let total = 0;
  for (let after = ['-infinity', NIL_UUID]; ;) {
    const [last] = await source.query<{ at: string; id: string; seen: number; moved: number }[]>(MOVE_BACK, after);
    total += last?.moved ?? 0;
    if (last === undefined || last.seen < STEP) return total;
    after = [last.at, last.id];
  }
}

/** Redates old inbox entries to `since`. After a long downtime, they would otherwise expire just as their messages arrive again. */
export async function prolongInbox(source: DataSource, since: Date): Promise<void> {
  for (let prolonged = STEP; prolonged === STEP;) {
    [, prolonged] = await source.query<[unknown, number]>(
      `UPDATE inbox SET handled_at = $1 WHERE message_id = ANY (ARRAY(
         SELECT message_id FROM inbox WHERE handled_at < $1 ORDER BY handled_at LIMIT ${String(STEP)} FOR UPDATE SKIP LOCKED))`,
      [since],
    );
  }
}

/** Deletes the stored messages about erased cases, except the erasure notice, which the other services must still receive. */
export async function deleteSentAbout(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(`DELETE FROM sent_message WHERE case_ref = ANY ($1::uuid[]) AND headers ->> 'cloudEvents:type' <> $2`, [
    caseRefs,
    ReturnErased.type,
  ]);
}
