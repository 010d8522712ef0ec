import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Stores the calendars that are newer than the known ones. */
export async function storeCalendars(tx: Tx, calendars: readonly OrganisationCalendarArranged[]): Promise<void> {
  await tx.query('SELECT store_calendars($1)', [JSON.stringify(calendars)]);
}
