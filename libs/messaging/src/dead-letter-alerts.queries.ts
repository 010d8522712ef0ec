import { ReturnErased } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { LostMessage } from './dead-letter-alert.js';
import { replayOf } from './envelope.js';

export interface UntoldLetter extends LostMessage {
  readonly deadLetterId: string;
  /** The dead letter that an operator sent again, and that died again as this one. */
  readonly replayOf: string | undefined;
}

/** Who raises and who clears go one after the other: what one of them writes, the next one sees. */
export async function lockAlerts(tx: Tx): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock(hashtext('dead-letter-alerts'))`);
}

export async function untoldLetters(tx: Tx, limit: number): Promise<UntoldLetter[]> {
  const rows = await tx.query<(Omit<UntoldLetter, 'replayOf'> & { headers: Record<string, unknown> })[]>(
    `SELECT dead_letter_id AS "deadLetterId", type, headers ->> 'cloudEvents:subject' AS subject, headers, body
     FROM dead_letter WHERE settled_at IS NULL AND alert_key IS NULL ORDER BY died_at LIMIT $1 FOR UPDATE SKIP LOCKED`,
    [limit],
  );
  return rows.map(({ headers, ...letter }) => ({ ...letter, replayOf: replayOf(headers) }));
}

/** Those of the alerts that are raised and not over. */
export async function standingAlerts(tx: Tx, keys: readonly string[]): Promise<ReadonlySet<string>> {
  const rows = await tx.query<{ key: string }[]>('SELECT DISTINCT alert_key AS key FROM dead_letter WHERE alert_key = ANY ($1::text[])', [
    keys,
  ]);
  return new Set(rows.map(({ key }) => key));
}

export async function markTold(tx: Tx, letters: readonly { readonly deadLetterId: string; readonly key: string }[]): Promise<void> {
  await tx.query(
    `UPDATE dead_letter d SET alert_key = r.key FROM unnest($1::uuid[], $2::text[]) AS r (dead_letter_id, key)
     WHERE d.dead_letter_id = r.dead_letter_id`,
    [letters.map(({ deadLetterId }) => deadLetterId), letters.map(({ key }) => key)],
  );
}

/** What a letter, and the alert that tells of it, are named after: the case is among it. */
const NAMES = `string_to_array(lower(concat_ws(':', alert_key, headers ->> 'cloudEvents:subject')), ':')`;

/**
 * Dead letters about these cases. An alert is sent under a key of its own, which need not name the case; the alert that tells of the letter
 * does. Word of an erasure is not among them: it still has to be heard.
 */
export async function lettersAbout(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT dead_letter_id AS id FROM dead_letter
      WHERE type <> $2 AND ${NAMES} && $1::text[]`,
    [caseRefs, ReturnErased.type],
  );
  return rows.map(({ id }) => id);
}

/** The next letters by their ids, told of or not, but for word of an erasure. */
export function lettersAfter(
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

/** Those that nobody has dealt with, or that were sent again and are not handled yet: of these the contents are gone. */
export function openAmong(
  tx: Tx,
  deadLetterIds: readonly string[],
): Promise<(Pick<UntoldLetter, 'deadLetterId' | 'type' | 'body'> & { readonly isReplayed: boolean })[]> {
  return tx.query(
    `SELECT dead_letter_id AS "deadLetterId", type, body, settled_at IS NOT NULL AS "isReplayed" FROM dead_letter
      WHERE dead_letter_id = ANY ($1::uuid[]) AND (settled_at IS NULL OR settled_as = 'replayed' AND alert_key IS NOT NULL)`,
    [deadLetterIds],
  );
}

/** Answers with the letters that had been sent again, and died as these. */
export async function deleteLetters(tx: Tx, deadLetterIds: readonly string[]): Promise<string[]> {
  await tx.query('DELETE FROM dead_letter_act WHERE dead_letter_id = ANY ($1::uuid[])', [deadLetterIds]);
  const [rows] = await tx.query<[{ headers: Record<string, unknown> }[], number]>(
    'DELETE FROM dead_letter WHERE dead_letter_id = ANY ($1::uuid[]) RETURNING headers',
    [deadLetterIds],
  );
  return rows.flatMap(({ headers }) => replayOf(headers) ?? []);
}

/** These letters need nobody any more; answers with the alerts that no other letter stands behind. */
export async function endLetters(tx: Tx, deadLetterIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ key: string }[]>(
    `WITH told AS (SELECT dead_letter_id, alert_key FROM dead_letter WHERE dead_letter_id = ANY ($1::uuid[]) AND alert_key IS NOT NULL FOR UPDATE),
       ended AS (UPDATE dead_letter d SET alert_key = NULL FROM told WHERE d.dead_letter_id = told.dead_letter_id)
     SELECT DISTINCT alert_key AS key FROM told
     WHERE NOT EXISTS (SELECT FROM dead_letter o WHERE o.alert_key = told.alert_key AND o.dead_letter_id <> ALL ($1::uuid[]))`,
    [deadLetterIds],
  );
  return rows.map(({ key }) => key);
}
