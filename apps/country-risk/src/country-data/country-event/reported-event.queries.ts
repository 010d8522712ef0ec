import type { Tx } from '@safeguard/persistence';
import { isEndRequested } from '../../country/end-request.js';
import type { EarlierReport, ReportedEvent } from './diff-events.js';

/**
 * Returns the latest entry for each of these reported events. Skips entries that were ended on their first day, because no profile contains
 * them.
 */
export async function earlierReports(tx: Tx, source: string, events: readonly ReportedEvent[], at: Date): Promise<EarlierReport[]> {
  return tx.query(
    `SELECT r.flag_entry_id AS "eventId", r.flag, r.country, r.event_key AS key, f.value, f.from_day::text AS "from",
       f.ended_at IS NULL AND NOT ${isEndRequested('$5')} AS "isOpen"
     FROM unnest($2::text[], $3::text[], $4::text[]) AS e (event_key, country, flag)
     JOIN reported_event r ON r.source = $1 AND (r.event_key, r.country, r.flag) = (e.event_key, e.country, e.flag)
     JOIN flag_entry f USING (flag_entry_id) WHERE f.ended_at IS NULL OR f.from_day < (f.ended_at AT TIME ZONE 'UTC')::date`,
    [source, events.map(({ key }) => key), events.map(({ country }) => country), events.map(({ flag }) => flag), at],
  );
}

export async function endReports(tx: Tx, eventIds: readonly string[], reason: string, by: string, at: Date): Promise<void> {
  await tx.query(
    `UPDATE flag_entry SET ended_at = $2, ended_by = $3, end_reason = $4, end_reported = true
     WHERE flag_entry_id = ANY($1::uuid[]) AND ended_at IS NULL`,
    [eventIds, at, by, reason],
  );
}

export interface NewReport {
  readonly eventId: string;
  readonly key: string;
  readonly country: string;
  readonly flag: string;
  readonly value: string;
  readonly text: string;
  readonly from: string;
}

/**
 * Inserts the reports and links each entry to its event, in one statement. When a crisis becomes confirmed, its earlier days are confirmed
 * too. Assessments from before the crisis then become invalid, even if the crisis affected their region only on those days.
 */
export async function insertReports(tx: Tx, source: string, reports: readonly NewReport[], by: string, at: Date): Promise<void> {
  const column = (pick: (report: NewReport) => string): string[] => reports.map(pick);
  await tx.query(
    `WITH report AS (SELECT * FROM unnest($2::uuid[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::date[])
                       AS r (flag_entry_id, event_key, country, flag, value, said, from_day)),
          entered AS (INSERT INTO flag_entry (flag_entry_id, country, flag, value, source, from_day, recorded_at, recorded_by)
                      SELECT flag_entry_id, country, flag, value, said, from_day, $9::timestamptz, $10 FROM report),
          earlier AS (INSERT INTO flag_entry (flag_entry_id, country, flag, value, source, from_day, recorded_at, recorded_by,
                        ended_at, ended_by, end_reason, end_reported)
                      SELECT gen_random_uuid(), r.country, r.flag, r.value, r.said, f.from_day, $9, $10, $9, $10, 'Its days before it was sure', true
                      FROM report r JOIN reported_event e ON e.source = $1 AND (e.event_key, e.country, e.flag) = (r.event_key, r.country, r.flag)
                      JOIN flag_entry f ON f.flag_entry_id = e.flag_entry_id
                      WHERE r.flag = 'crisisEvent' AND r.value = 'yes' AND f.value = 'unknown' AND f.from_day < r.from_day)
     INSERT INTO reported_event (source, event_key, country, flag, flag_entry_id)
     SELECT $1, event_key, country, flag, flag_entry_id FROM report
     ON CONFLICT (source, event_key, country, flag) DO UPDATE SET flag_entry_id = EXCLUDED.flag_entry_id`,
    [
      source,
      column(({ eventId }) => eventId),
      column(({ key }) => key),
      column(({ country }) => country),
      column(({ flag }) => flag),
      column(({ value }) => value),
      column(({ text }) => text),
      column(({ from }) => from),
      at,
      by,
    ],
  );
}
