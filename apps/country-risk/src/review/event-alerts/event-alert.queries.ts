import type { Tx } from '@safeguard/persistence';

export interface EventAlert {
  readonly dedupeKey: string;
  readonly eventId: string;
  readonly caseRef: string | null;
}

export async function insertEventAlerts(tx: Tx, alerts: readonly EventAlert[]): Promise<void> {
  await tx.query(
    `INSERT INTO event_alert (dedupe_key, flag_entry_id, case_ref) SELECT * FROM unnest($1::text[], $2::uuid[], $3::uuid[]) ON CONFLICT DO NOTHING`,
    [alerts.map(({ dedupeKey }) => dedupeKey), alerts.map(({ eventId }) => eventId), alerts.map(({ caseRef }) => caseRef)],
  );
}

/** Deletes the alerts of events that an analyst ended, or whose last day is before `today`, and returns their keys. */
export async function deleteEndedAlerts(tx: Tx, today: string): Promise<string[]> {
  const [rows] = await tx.query<[{ key: string }[], number]>(
    `DELETE FROM event_alert a USING flag_entry f
     WHERE f.flag_entry_id = a.flag_entry_id AND (f.ended_at IS NOT NULL OR f.until_day < $1::date) RETURNING a.dedupe_key AS key`,
    [today],
  );
  return rows.map(({ key }) => key);
}

export async function deleteCaseAlerts(tx: Tx, caseRefs: readonly string[]): Promise<string[]> {
  const [rows] = await tx.query<[{ key: string }[], number]>(
    'DELETE FROM event_alert WHERE case_ref = ANY ($1::uuid[]) RETURNING dedupe_key AS key',
    [caseRefs],
  );
  return rows.map(({ key }) => key);
}
