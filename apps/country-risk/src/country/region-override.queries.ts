import type { Tx } from '@safeguard/persistence';
import { CLEAR_END_REQUEST, whileEndRequested } from './end-request.js';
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
  /** True for a lowering override whose supporting figures or note no longer apply. */
  readonly hasFallen: boolean;
  /** The analyst who asked to end a raising override. A second analyst must complete the request. */
  readonly endAskedBy: string | null;
  readonly endAskedPerson: string | null;
  readonly endAskedReason: string | null;
  readonly endedAt: Date | null;
  readonly endReason: string | null;
}

const CONTENT = `region, dimension, effect, level, source, from_day::text AS "from", until_day::text AS until`;
/** A lowering override becomes invalid together with the figures or the note that support it. */
const IS_INVALIDATED = `(effect = 'lower' AND (outdated_at IS NOT NULL OR region_note_id NOT IN (SELECT n.region_note_id FROM standing_region_note n)))`;
/** The columns of an override, as of the time in `$1`. */
const COLUMNS = `region_override_id AS "overrideId", country, ${CONTENT}, region_note_id AS "noteId", entered_at AS "enteredAt", entered_by AS "enteredBy",
  entered_person AS "enteredPerson", ${IS_INVALIDATED} AS "hasFallen",
  confirmed_at AS "confirmedAt", confirmed_by AS "confirmedBy",
  ${whileEndRequested('$1', 'end_asked_by')} AS "endAskedBy", ${whileEndRequested('$1', 'end_asked_person')} AS "endAskedPerson",
  ${whileEndRequested('$1', 'end_asked_reason')} AS "endAskedReason", ended_at AS "endedAt", end_reason AS "endReason"`;
/** A lowering override is active only once a second analyst has confirmed it. */
const IS_ACTIVE = `ended_at IS NULL AND (effect = 'raise' OR confirmed_at IS NOT NULL AND NOT ${IS_INVALIDATED})`;

/** Returns the active overrides, whether their dates are past, current or future. */
export async function activeOverrides(tx: Tx, countries: readonly string[]): Promise<(RegionOverride & { country: string })[]> {
  return tx.query(
    `SELECT country, ${CONTENT} FROM region_override WHERE country = ANY($1) AND ${IS_ACTIVE} ORDER BY country, entered_at, region_override_id`,
    [countries],
  );
}

/** Returns the lowering overrides that are or may come into effect, confirmed or not. */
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

/** @param country Null for all countries. */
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

export async function requestOverrideEnd(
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
  await tx.query(`UPDATE region_override SET ${CLEAR_END_REQUEST} WHERE region_override_id = $1`, [overrideId]);
}

export async function endOverride(tx: Tx, overrideId: string, reason: string, by: string, at: Date): Promise<void> {
  await tx.query('UPDATE region_override SET ended_at = $2, ended_by = $3, end_reason = $4 WHERE region_override_id = $1', [
    overrideId,
    at,
    by,
    reason,
  ]);
}

/** Returns the date of a regional assessment (EV-06) if it is active, favourable and about that region. */
export async function favourableNoteDay(tx: Tx, noteId: string | null, country: string, region: string): Promise<string | undefined> {
  const rows = await tx.query<{ dated: string }[]>(
    `SELECT dated::text FROM standing_region_note WHERE region_note_id = $1 AND country = $2 AND region = $3 AND outcome = 'favourable'`,
    [noteId, country, region],
  );
  return rows[0]?.dated;
}
