import type { OrganisationCalendar, OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Language } from '../text/catalogue.js';
import { lastHereOf } from '../presence/somebody-here.js';

export interface CalendarRow extends OrganisationCalendar {
  readonly organisation: string;
}

/** `organisations` null: of all. */
export function calendarsOf(tx: Tx, organisations: readonly string[] | null): Promise<OrganisationCalendarArranged[]> {
  return tx.query<OrganisationCalendarArranged[]>(
    `SELECT organisation, version AS "calendarVersion", time_zone AS "timeZone", weekend, holidays::text[] AS holidays FROM organisation_calendar
     WHERE $1::text[] IS NULL OR organisation = ANY ($1)`,
    [organisations],
  );
}

/** Answers its version. */
export async function writeCalendar(tx: Tx, row: CalendarRow): Promise<number> {
  const [written] = await tx.query<{ version: number }[]>(
    `INSERT INTO organisation_calendar AS c (organisation, time_zone, weekend, holidays) VALUES ($1, $2, $3, $4)
     ON CONFLICT (organisation) DO UPDATE SET time_zone = excluded.time_zone, weekend = excluded.weekend, holidays = excluded.holidays,
       version = c.version + 1
     RETURNING version`,
    [row.organisation, row.timeZone, row.weekend, row.holidays],
  );
  return written?.version ?? 1;
}

export interface DutyContact {
  readonly organisation: string;
  readonly role: string;
  /** 1 is called first. */
  readonly position: number;
  readonly channel: 'email' | 'sms';
  readonly address: string;
  readonly language: Language;
  readonly timeZone: string;
}

const COLUMNS = `organisation, role, position, channel, address, language, time_zone AS "timeZone"`;

export function dutyContactsOf(tx: Tx, organisation: string): Promise<DutyContact[]> {
  return tx.query<DutyContact[]>(`SELECT ${COLUMNS} FROM duty_contact WHERE organisation = $1 ORDER BY role, position`, [organisation]);
}

/** `lastHereOn`: of anybody of its organisation. */
export type RosterContact = DutyContact & { readonly lastHereOn?: string | null };

export function allContacts(tx: Tx): Promise<RosterContact[]> {
  return tx.query(
    `SELECT ${COLUMNS}, ${lastHereOf('c.organisation')}::text AS "lastHereOn" FROM duty_contact c ORDER BY organisation, role, position`,
  );
}

export async function replaceDutyContacts(tx: Tx, organisation: string, role: string, contacts: readonly DutyContact[]): Promise<void> {
  await tx.query('DELETE FROM duty_contact WHERE organisation = $1 AND role = $2', [organisation, role]);
  await tx.query(
    `INSERT INTO duty_contact (organisation, role, position, channel, address, language, time_zone)
     SELECT $1, $2, position, channel, address, language, "timeZone"
     FROM jsonb_to_recordset($3::jsonb) AS r (position int, channel text, address text, language text, "timeZone" text)`,
    [organisation, role, JSON.stringify(contacts)],
  );
}
