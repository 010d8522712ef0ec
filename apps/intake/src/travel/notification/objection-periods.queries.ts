import type { OrganisationCalendar } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export async function ownCalendar(tx: Tx): Promise<OrganisationCalendar | undefined> {
  const rows = await tx.query<OrganisationCalendar[]>('SELECT time_zone AS "timeZone", weekend, holidays::text[] FROM own_calendar()');
  return rows[0];
}
