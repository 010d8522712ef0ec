import type { Signer } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { isEndRequested, whileEndRequested } from '../../country/end-request.js';

export interface NewNote {
  readonly noteId: string;
  readonly country: string;
  readonly region: string | null;
  readonly outcome: string;
  readonly dated: string;
  readonly summary: string;
  readonly source: string;
}

export interface StoredNote extends NewNote {
  readonly recordedAt: Date;
  /** True for a favourable note that a second analyst has not yet confirmed. Such a note has no effect. */
  readonly waits: boolean;
  /** The reason for a pending request to retract an adverse note. The note stays in effect until a second analyst agrees. */
  readonly endAskedReason: string | null;
}
export type SignedNote = StoredNote & { readonly recorder: Signer; readonly endAsker: Signer | null };

/** The columns of a note, as of the time in `$1`. */
const COLUMNS = `region_note_id AS "noteId", country, region, outcome, dated::text AS dated, summary, source, recorded_at AS "recordedAt",
  waits, ${whileEndRequested('$1', 'end_asked_reason')} AS "endAskedReason"`;
export const NOT_RETRACTED = 'region_note_id NOT IN (SELECT r.region_note_id FROM region_note_retraction r)';

/**
 * Returns whether a favourable note on exactly this place has a later date. Unconfirmed notes count too: once confirmed, they would
 * supersede a warning that their author never read.
 */
export async function isSuperseded(tx: Tx, { country, region, dated }: NewNote): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM region_note WHERE ${NOT_RETRACTED}
       AND country = $1 AND region IS NOT DISTINCT FROM $2 AND dated > $3 AND outcome = 'favourable' LIMIT 1`,
    [country, region, dated],
  );
  return rows.length > 0;
}

/**
 * Lists the notes that are not retracted, newest first. Adverse notes come before the others, so that the limit does not cut off old
 * adverse notes.
 */
export async function notesOf(tx: Tx, country: string, at: Date): Promise<StoredNote[]> {
  return tx.query(
    `SELECT ${COLUMNS} FROM region_note WHERE country = $2 AND ${NOT_RETRACTED}
     ORDER BY outcome = 'adverse' DESC, dated DESC, recorded_at DESC LIMIT 200`,
    [at, country],
  );
}

/** Returns undefined if the country has no such note, or if it was retracted. */
export async function noteById(tx: Tx, country: string, noteId: string, at: Date): Promise<SignedNote | undefined> {
  const rows = await tx.query<SignedNote[]>(
    `SELECT ${COLUMNS}, jsonb_build_object('userId', recorded_by, 'person', recorded_person) AS recorder,
       CASE WHEN ${isEndRequested('$1')} THEN jsonb_build_object('userId', end_asked_by, 'person', end_asked_person) END AS "endAsker"
     FROM region_note WHERE country = $2 AND region_note_id = $3 AND ${NOT_RETRACTED}`,
    [at, country, noteId],
  );
  return rows[0];
}

/** Records a retraction request. If two analysts ask at the same time, the earlier request is kept. */
export async function requestRetraction(tx: Tx, noteId: string, reason: string, by: Signer, at: Date): Promise<void> {
  await tx.query(
    `UPDATE region_note SET end_asked_by = $2, end_asked_person = $3, end_asked_reason = $4, end_asked_at = $5
     WHERE region_note_id = $1 AND NOT ${isEndRequested('$5')}`,
    [noteId, by.userId, by.person ?? null, reason, at],
  );
}
