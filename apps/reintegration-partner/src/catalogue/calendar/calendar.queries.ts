import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/**
 * Stores the calendars that are newer than the stored ones. It also touches their partners' rows, so that replicas reload them with the new
 * calendar.
 */
export async function storeCalendars(tx: Tx, calendars: readonly OrganisationCalendarArranged[]): Promise<void> {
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
