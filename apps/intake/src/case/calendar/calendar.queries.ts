import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Keeps those that are newer than what is known. */
export async function keepCalendars(tx: Tx, calendars: readonly OrganisationCalendarArranged[]): Promise<void> {
  await tx.query('SELECT store_calendars($1)', [JSON.stringify(calendars)]);
}
