import type { Tx } from '@safeguard/persistence';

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
}

export async function insertNote(tx: Tx, note: NewNote, by: string, at: Date): Promise<void> {
  const { noteId, country, region, outcome, dated, summary, source } = note;
  await tx.query(
    `INSERT INTO region_note (region_note_id, country, region, outcome, dated, summary, source, recorded_at, recorded_by)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
    [noteId, country, region, outcome, dated, summary, source, at, by],
  );
}

/** Whether a favourable note on just that place bears a later date. */
export async function isAnswered(tx: Tx, { country, region, dated }: NewNote): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `SELECT FROM standing_region_note WHERE country = $1 AND region IS NOT DISTINCT FROM $2 AND dated > $3 AND outcome = 'favourable' LIMIT 1`,
    [country, region, dated],
  );
  return rows.length > 0;
}

/** Those that nobody took back: warnings first, so that no old one is pushed off the list, then the newest. */
export async function notesOf(tx: Tx, country: string): Promise<StoredNote[]> {
  return tx.query(
    `SELECT region_note_id AS "noteId", country, region, outcome, dated::text AS dated, summary, source, recorded_at AS "recordedAt"
       FROM standing_region_note WHERE country = $1 ORDER BY outcome = 'adverse' DESC, dated DESC, recorded_at DESC LIMIT 200`,
    [country],
  );
}

/** false: there is no such note on that country, or it was taken back before. */
export async function retractNote(
  tx: Tx,
  note: Pick<NewNote, 'noteId' | 'country'>,
  reason: string,
  by: string,
  at: Date,
): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `INSERT INTO region_note_retraction (region_note_id, reason, retracted_by, retracted_at)
     SELECT region_note_id, $3, $4, $5 FROM standing_region_note WHERE region_note_id = $1 AND country = $2 RETURNING region_note_id`,
    [note.noteId, note.country, reason, by, at],
  );
  return rows.length > 0;
}
