import { ReturnErased } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { LostMessage } from './dead-letter-alert.js';
import { replayOf } from './envelope.js';

export interface UnalertedDeadLetter extends LostMessage {
  readonly deadLetterId: string;
  /** The earlier dead letter whose replay failed and became this one. */
  readonly replayOf: string | undefined;
}

/** Serialises raising and clearing alerts, so that each transaction sees what the previous one wrote. */
export async function lockAlerts(tx: Tx): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock(hashtext('dead-letter-alerts'))`);
}

export async function unalertedDeadLetters(tx: Tx, limit: number): Promise<UnalertedDeadLetter[]> {
  const rows = await tx.query<(Omit<UnalertedDeadLetter, 'replayOf'> & { headers: Record<string, unknown> })[]>(
    `SELECT dead_letter_id AS "deadLetterId", type, headers ->> 'cloudEvents:subject' AS subject, headers, body
     FROM dead_letter WHERE settled_at IS NULL AND alert_key IS NULL ORDER BY died_at LIMIT $1 FOR UPDATE SKIP LOCKED`,
    [limit],
  );
  return rows.map(({ headers, ...letter }) => ({ ...letter, replayOf: replayOf(headers) }));
}

/** Filters the alert keys to alerts that are raised and not yet cleared. */
export async function activeAlertKeys(tx: Tx, keys: readonly string[]): Promise<ReadonlySet<string>> {
  const rows = await tx.query<{ key: string }[]>('SELECT DISTINCT alert_key AS key FROM dead_letter WHERE alert_key = ANY ($1::text[])', [
    keys,
  ]);
  return new Set(rows.map(({ key }) => key));
}

export async function markAlerted(tx: Tx, letters: readonly { readonly deadLetterId: string; readonly key: string }[]): Promise<void> {
  await tx.query(
    `UPDATE dead_letter d SET alert_key = r.key FROM unnest($1::uuid[], $2::text[]) AS r (dead_letter_id, key)
     WHERE d.dead_letter_id = r.dead_letter_id`,
    [letters.map(({ deadLetterId }) => deadLetterId), letters.map(({ key }) => key)],
  );
}

/** SQL for the parts of a dead letter's subject and alert key, which include its case reference. */
const NAMES = `string_to_array(lower(concat_ws(':', alert_key, headers ->> 'cloudEvents:subject')), ':')`;

/**
 * Returns the dead letters about these cases. A dead-lettered alert's own key need not name the case, so the key of its AL-33 alert is
 * searched too. Erasure messages are excluded, because they must still be delivered.
 */
export async function deadLettersAbout(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT dead_letter_id AS id FROM dead_letter
      WHERE type <> $2 AND ${NAMES} && $1::text[]`,
    [caseRefs, ReturnErased.type],
  );
  return rows.map(({ id }) => id);
}

/** Returns the next dead letters in id order, alerted or not, except erasure messages. */
export function deadLettersAfter(
  tx: Tx,
  deadLetterId: string,
  limit: number,
): Promise<{ readonly deadLetterId: string; readonly names: readonly string[] }[]> {
  return tx.query(
    `SELECT dead_letter_id AS "deadLetterId", ${NAMES} AS names FROM dead_letter WHERE dead_letter_id > $1 AND type <> $2
      ORDER BY dead_letter_id LIMIT $3`,
    [deadLetterId, ReturnErased.type, limit],
  );
}

/** Filters the dead letters to those that are unsettled, or replayed but not yet handled. Replayed dead letters no longer have a body. */
export function openAmong(
  tx: Tx,
  deadLetterIds: readonly string[],
): Promise<(Pick<UnalertedDeadLetter, 'deadLetterId' | 'type' | 'body'> & { readonly isReplayed: boolean })[]> {
  return tx.query(
    `SELECT dead_letter_id AS "deadLetterId", type, body, settled_at IS NOT NULL AS "isReplayed" FROM dead_letter
      WHERE dead_letter_id = ANY ($1::uuid[]) AND (settled_at IS NULL OR settled_as = 'replayed' AND alert_key IS NOT NULL)`,
    [deadLetterIds],
  );
}

/** Deletes dead letters. For those that came from a failed replay, returns the original dead letters. */
export async function deleteDeadLetters(tx: Tx, deadLetterIds: readonly string[]): Promise<string[]> {
  await tx.query('DELETE FROM dead_letter_act WHERE dead_letter_id = ANY ($1::uuid[])', [deadLetterIds]);
  const [rows] = await tx.query<[{ headers: Record<string, unknown> }[], number]>(
    'DELETE FROM dead_letter WHERE dead_letter_id = ANY ($1::uuid[]) RETURNING headers',
    [deadLetterIds],
  );
  return rows.flatMap(({ headers }) => replayOf(headers) ?? []);
}

/** Detaches these dead letters from their alerts. Returns the keys of the alerts that have no dead letter left. */
export async function detachFromAlerts(tx: Tx, deadLetterIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ key: string }[]>(
    `WITH told AS (SELECT dead_letter_id, alert_key FROM dead_letter WHERE dead_letter_id = ANY ($1::uuid[]) AND alert_key IS NOT NULL FOR UPDATE),
       ended AS (UPDATE dead_letter d SET alert_key = NULL FROM told WHERE d.dead_letter_id = told.dead_letter_id)
     SELECT DISTINCT alert_key AS key FROM told
     WHERE NOT EXISTS (SELECT FROM dead_letter o WHERE o.alert_key = told.alert_key AND o.dead_letter_id <> ALL ($1::uuid[]))`,
    [deadLetterIds],
  );
  return rows.map(({ key }) => key);
}
