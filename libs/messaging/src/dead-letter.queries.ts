import type { Position, Tx } from '@safeguard/persistence';
import type { DataSource } from 'typeorm';

export interface DeadLetterRow {
  readonly deadLetterId: string;
  /** Identifies the death, so that collecting it twice stores it once. */
  readonly deathKey: string;
  readonly queue: string;
  readonly messageId: string | null;
  readonly type: string;
  readonly reason: string;
  readonly error: string;
  readonly attempts: number;
  readonly headers: string;
  readonly body: Buffer;
  readonly diedAt: Date;
  readonly collectedAt: Date;
}

const COLUMNS = 'dead_letter_id, death_key, queue, message_id, type, reason, error, attempts, headers, body, died_at, collected_at';

/** Inserts with one VALUES tuple per row, because the bodies may be arbitrary and there are few rows. */
export async function insertDeadLetters(source: DataSource, rows: readonly DeadLetterRow[]): Promise<void> {
  const width = 12;
  const tuples = rows.map(
    (_, row) => `(${Array.from({ length: width }, (__, column) => `$${String(row * width + column + 1)}`).join(', ')})`,
  );
  await source.query(
    `INSERT INTO dead_letter (${COLUMNS}) VALUES ${tuples.join(', ')} ON CONFLICT (death_key) DO NOTHING`,
    rows.flatMap((row) => [
      row.deadLetterId,
      row.deathKey,
      row.queue,
      row.messageId,
      row.type,
      row.reason,
      row.error,
      row.attempts,
      row.headers,
      row.body,
      row.diedAt,
      row.collectedAt,
    ]),
  );
}

/** Selects open dead letters. An absent field matches everything. */
export interface DeadLetterFilter {
  readonly reason?: string | undefined;
  readonly type?: string | undefined;
  readonly diedBefore?: Date | undefined;
}

export interface ListedDeadLetter {
  readonly deadLetterId: string;
  readonly type: string;
  readonly reason: string;
  readonly error: string;
  readonly attempts: number;
  readonly queue: string;
  readonly diedAt: Date;
  /** The row's position for the cursor, as a timestamp in text form with microseconds. */
  readonly position: string;
}

const MATCHES = `settled_at IS NULL AND ($1::text IS NULL OR reason = $1) AND ($2::text IS NULL OR type = $2) AND ($3::timestamptz IS NULL OR died_at < $3)`;

const parametersOf = (filter: DeadLetterFilter): unknown[] => [filter.reason ?? null, filter.type ?? null, filter.diedBefore ?? null];

/** Lists the oldest first, because they have waited longest. */
export async function listDeadLetters(
  tx: Tx,
  filter: DeadLetterFilter,
  after: Position | undefined,
  limit: number,
): Promise<ListedDeadLetter[]> {
  const result: unknown = await tx.query(
    `SELECT dead_letter_id AS "deadLetterId", type, reason, error, attempts, queue, died_at AS "diedAt",
            to_char(died_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') AS position
     FROM dead_letter WHERE ${MATCHES} AND ($4::timestamptz IS NULL OR (died_at, dead_letter_id) > ($4::timestamptz, $5::uuid))
     ORDER BY died_at, dead_letter_id LIMIT $6`,
    [...parametersOf(filter), after?.at ?? null, after?.id ?? null, limit],
  );
  return result as ListedDeadLetter[];
}

export interface StoredDeadLetter extends Omit<ListedDeadLetter, 'position'> {
  readonly messageId: string | null;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly body: Buffer | null;
  readonly collectedAt: Date;
  readonly settledAt: Date | null;
  readonly settledAs: 'replayed' | 'discarded' | null;
}

const STORED = `dead_letter_id AS "deadLetterId", type, reason, error, attempts, queue, died_at AS "diedAt", message_id AS "messageId", headers,
  body, collected_at AS "collectedAt", settled_at AS "settledAt", settled_as AS "settledAs"`;

export async function findDeadLetter(tx: Tx, deadLetterId: string, lock: boolean): Promise<StoredDeadLetter | undefined> {
  const result: unknown = await tx.query(`SELECT ${STORED} FROM dead_letter WHERE dead_letter_id = $1${lock ? ' FOR UPDATE' : ''}`, [
    deadLetterId,
  ]);
  return (result as StoredDeadLetter[])[0];
}

/** Locks and returns a batch of open dead letters. Skips those that another operator is settling. */
export async function takeOpen(tx: Tx, filter: DeadLetterFilter, limit: number): Promise<StoredDeadLetter[]> {
  const result: unknown = await tx.query(
    `SELECT ${STORED} FROM dead_letter WHERE ${MATCHES} ORDER BY died_at, dead_letter_id LIMIT $4 FOR UPDATE SKIP LOCKED`,
    [...parametersOf(filter), limit],
  );
  return result as StoredDeadLetter[];
}

/** Settles dead letters, which keeps the record and deletes the payload. */
export async function settle(tx: Tx, ids: readonly string[], as: 'replayed' | 'discarded', at: Date): Promise<void> {
  await tx.query('UPDATE dead_letter SET settled_at = $2, settled_as = $3, body = NULL WHERE dead_letter_id = ANY($1::uuid[])', [
    ids,
    at,
    as,
  ]);
}

export interface DeadLetterAct {
  readonly deadLetterActId: string;
  readonly deadLetterId: string;
}

export async function recordActs(
  tx: Tx,
  acts: readonly DeadLetterAct[],
  common: { readonly act: string; readonly userId: string; readonly organisation: string; readonly at: Date; readonly why: string | null },
): Promise<void> {
  await tx.query(
    `INSERT INTO dead_letter_act (dead_letter_act_id, dead_letter_id, act, acted_by, organisation, acted_at, why)
     SELECT act_id, letter_id, $3, $4, $5, $6, $7 FROM unnest($1::uuid[], $2::uuid[]) AS row (act_id, letter_id)`,
    [
      acts.map((act) => act.deadLetterActId),
      acts.map((act) => act.deadLetterId),
      common.act,
      common.userId,
      common.organisation,
      common.at,
      common.why,
    ],
  );
}

export async function actsOn(tx: Tx, deadLetterId: string): Promise<{ act: string; actedBy: string; actedAt: Date; why: string | null }[]> {
  const result: unknown = await tx.query(
    `SELECT act, acted_by AS "actedBy", acted_at AS "actedAt", why FROM dead_letter_act WHERE dead_letter_id = $1
     ORDER BY acted_at, dead_letter_act_id LIMIT 100`,
    [deadLetterId],
  );
  return result as { act: string; actedBy: string; actedAt: Date; why: string | null }[];
}
