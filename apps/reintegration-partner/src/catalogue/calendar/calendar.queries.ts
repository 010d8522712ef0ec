import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Keeps those that are newer than what is known. Partners are written too, unchanged: replicas then read them anew, with their calendar. */
export async function keepCalendars(tx: Tx, calendars: readonly OrganisationCalendarArranged[]): Promise<void> {
  await tx.query(
    `WITH kept AS (
       INSERT INTO organisation_calendar AS c (organisation, version, time_zone, weekend, holidays)
       SELECT organisation, "calendarVersion", "timeZone", weekend, holidays FROM jsonb_to_recordset($1::jsonb)
         AS r (organisation text, "calendarVersion" integer, "timeZone" text, weekend integer[], holidays text[]) ORDER BY 1
       ON CONFLICT (organisation) DO UPDATE SET version = excluded.version, time_zone = excluded.time_zone, weekend = excluded.weekend,
         holidays = excluded.holidays WHERE excluded.version > c.version
       RETURNING organisation)
     UPDATE partner p SET updated_at = p.updated_at FROM kept WHERE p.organisation = kept.organisation`,
    [JSON.stringify(calendars)],
  );
}
