import type { Tx } from '@safeguard/persistence';
import { NO_END_ASKED, whileEndAsked } from './end-request.js';
import type { RegionOverride } from './region-override.js';

export interface StoredOverride extends RegionOverride {
  readonly overrideId: string;
  readonly country: string;
  readonly noteId: string | null;
  readonly enteredAt: Date;
  readonly enteredBy: string;
  readonly enteredPerson: string | null;
  readonly confirmedAt: Date | null;
  readonly confirmedBy: string | null;
  /** Of one that lowers: its figures or its note are gone. */
  readonly hasFallen: boolean;
  /** Who wants to end one that raises, which waits for somebody else to do it. */
  readonly endAskedBy: string | null;
  readonly endAskedPerson: string | null;
  readonly endAskedReason: string | null;
  readonly endedAt: Date | null;
  readonly endReason: string | null;
}

const CONTENT = `region, dimension, effect, level, source, from_day::text AS "from", until_day::text AS until`;
/** One that lowers falls with the figures and with the note that it rests on. */
const HAS_FALLEN = `(effect = 'lower' AND (outdated_at IS NOT NULL OR region_note_id NOT IN (SELECT n.region_note_id FROM standing_region_note n)))`;
/** As of the moment in `$1`. */
const COLUMNS = `region_override_id AS "overrideId", country, ${CONTENT}, region_note_id AS "noteId", entered_at AS "enteredAt", entered_by AS "enteredBy",
  entered_person AS "enteredPerson", ${HAS_FALLEN} AS "hasFallen",
  confirmed_at AS "confirmedAt", confirmed_by AS "confirmedBy",
  ${whileEndAsked('$1', 'end_asked_by')} AS "endAskedBy", ${whileEndAsked('$1', 'end_asked_person')} AS "endAskedPerson",
  ${whileEndAsked('$1', 'end_asked_reason')} AS "endAskedReason", ended_at AS "endedAt", end_reason AS "endReason"`;
/** One that lowers counts once a second analyst has confirmed it. */
const STANDS = `ended_at IS NULL AND (effect = 'raise' OR confirmed_at IS NOT NULL AND NOT ${HAS_FALLEN})`;

/** Those that count, in force now, later, or before. */
export async function standingOverrides(tx: Tx, countries: readonly string[]): Promise<(RegionOverride & { country: string })[]> {
  return tx.query(
    `SELECT country, ${CONTENT} FROM region_override WHERE country = ANY($1) AND ${STANDS} ORDER BY country, entered_at, region_override_id`,
    [countries],
  );
}

/** Those that count or may come to, agreed to or not. */
export async function runningLowerings(
  tx: Tx,
  countries: readonly string[],
  today: string,
): Promise<(RegionOverride & { overrideId: string; country: string })[]> {
  return tx.query(
    `SELECT region_override_id AS "overrideId", country, ${CONTENT} FROM region_override
     WHERE country = ANY($1) AND effect = 'lower' AND ended_at IS NULL AND outdated_at IS NULL AND until_day >= $2`,
    [countries, today],
  );
}

export async function markOutdated(tx: Tx, overrideIds: readonly string[], at: Date): Promise<void> {
  await tx.query('UPDATE region_override SET outdated_at = $2 WHERE region_override_id = ANY ($1)', [overrideIds, at]);
}

export async function openOverrides(tx: Tx, country: string, at: Date): Promise<StoredOverride[]> {
  return tx.query(
    `SELECT ${COLUMNS} FROM region_override WHERE country = $2 AND ended_at IS NULL ORDER BY entered_at DESC, region_override_id LIMIT 500`,
    [at, country],
  );
}

/** @param country null: of all */
export async function unconfirmedLowerings(tx: Tx, country: string | null, at: Date): Promise<StoredOverride[]> {
  return tx.query(
    `SELECT ${COLUMNS} FROM region_override
     WHERE ($2::text IS NULL OR country = $2) AND effect = 'lower' AND confirmed_at IS NULL AND ended_at IS NULL
       AND until_day >= ($1::timestamptz AT TIME ZONE 'UTC')::date`,
    [at, country],
  );
}

export async function overrideById(tx: Tx, country: string, overrideId: string, at: Date): Promise<StoredOverride | undefined> {
  const rows = await tx.query<StoredOverride[]>(`SELECT ${COLUMNS} FROM region_override WHERE country = $2 AND region_override_id = $3`, [
    at,
    country,
    overrideId,
  ]);
  return rows[0];
}

export async function insertOverride(
  tx: Tx,
  override: RegionOverride & { overrideId: string; country: string; noteId: string | null },
  by: { readonly userId: string; readonly person?: string },
  at: Date,
): Promise<void> {
  const { overrideId, country, region, dimension, effect, level, source, noteId, from, until } = override;
  await tx.query(
    `INSERT INTO region_override (region_override_id, country, region, dimension, effect, level, source, region_note_id, from_day, until_day, entered_at, entered_by,
       entered_person)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)`,
    [overrideId, country, region, dimension, effect, level, source, noteId, from, until, at, by.userId, by.person ?? null],
  );
}

export async function confirmOverride(tx: Tx, overrideId: string, by: string, at: Date): Promise<void> {
  await tx.query('UPDATE region_override SET confirmed_at = $2, confirmed_by = $3 WHERE region_override_id = $1', [overrideId, at, by]);
}

export async function askForEnd(
  tx: Tx,
  overrideId: string,
  reason: string,
  by: { readonly userId: string; readonly person?: string },
  at: Date,
): Promise<void> {
  await tx.query(
    'UPDATE region_override SET end_asked_by = $2, end_asked_person = $3, end_asked_reason = $4, end_asked_at = $5 WHERE region_override_id = $1',
    [overrideId, by.userId, by.person ?? null, reason, at],
  );
}

export async function dropEndRequest(tx: Tx, overrideId: string): Promise<void> {
  await tx.query(`UPDATE region_override SET ${NO_END_ASKED} WHERE region_override_id = $1`, [overrideId]);
}

export async function endOverride(tx: Tx, overrideId: string, reason: string, by: string, at: Date): Promise<void> {
  await tx.query('UPDATE region_override SET ended_at = $2, ended_by = $3, end_reason = $4 WHERE region_override_id = $1', [
    overrideId,
    at,
    by,
    reason,
  ]);
}

/** The day of that note (EV-06), if it counts, is favourable and on that region. */
export async function favourableNoteDay(tx: Tx, noteId: string | null, country: string, region: string): Promise<string | undefined> {
  const rows = await tx.query<{ dated: string }[]>(
    `SELECT dated::text FROM standing_region_note WHERE region_note_id = $1 AND country = $2 AND region = $3 AND outcome = 'favourable'`,
    [noteId, country, region],
  );
  return rows[0]?.dated;
}
