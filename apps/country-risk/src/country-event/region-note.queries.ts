import type { Signer } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { isEndAsked, whileEndAsked } from '../country/end-request.js';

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
  /** A favourable one does not count before a second analyst has confirmed it. */
  readonly waits: boolean;
  /** Why an analyst wants to take a warning back: it counts until another does. */
  readonly endAskedReason: string | null;
}
export type SignedNote = StoredNote & { readonly recorder: Signer; readonly endAsker: Signer | null };

/** As of the moment in `$1`. */
const COLUMNS = `region_note_id AS "noteId", country, region, outcome, dated::text AS dated, summary, source, recorded_at AS "recordedAt",
  waits, ${whileEndAsked('$1', 'end_asked_reason')} AS "endAskedReason"`;
export const NOT_RETRACTED = 'region_note_id NOT IN (SELECT r.region_note_id FROM region_note_retraction r)';

/** Whether a favourable note on just that place bears a later date. Also one that waits: confirmed, it would answer what its writer never read. */
export async function isAnswered(tx: Tx, { country, region, dated }: NewNote): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM region_note WHERE ${NOT_RETRACTED}
       AND country = $1 AND region IS NOT DISTINCT FROM $2 AND dated > $3 AND outcome = 'favourable' LIMIT 1`,
    [country, region, dated],
  );
  return rows.length > 0;
}

/** Those that nobody took back: warnings first, so that no old one is pushed off the list, then the newest. */
export async function notesOf(tx: Tx, country: string, at: Date): Promise<StoredNote[]> {
  return tx.query(
    `SELECT ${COLUMNS} FROM region_note WHERE country = $2 AND ${NOT_RETRACTED}
     ORDER BY outcome = 'adverse' DESC, dated DESC, recorded_at DESC LIMIT 200`,
    [at, country],
  );
}

/** undefined: there is no such note on that country, or it was taken back. */
export async function noteById(tx: Tx, country: string, noteId: string, at: Date): Promise<SignedNote | undefined> {
  const rows = await tx.query<SignedNote[]>(
    `SELECT ${COLUMNS}, jsonb_build_object('userId', recorded_by, 'person', recorded_person) AS recorder,
       CASE WHEN ${isEndAsked('$1')} THEN jsonb_build_object('userId', end_asked_by, 'person', end_asked_person) END AS "endAsker"
     FROM region_note WHERE country = $2 AND region_note_id = $3 AND ${NOT_RETRACTED}`,
    [at, country, noteId],
  );
  return rows[0];
}

/** Of two who ask at once the earlier stays the first. */
export async function askForRetraction(tx: Tx, noteId: string, reason: string, by: Signer, at: Date): Promise<void> {
  await tx.query(
    `UPDATE region_note SET end_asked_by = $2, end_asked_person = $3, end_asked_reason = $4, end_asked_at = $5
     WHERE region_note_id = $1 AND NOT ${isEndAsked('$5')}`,
    [noteId, by.userId, by.person ?? null, reason, at],
  );
}
