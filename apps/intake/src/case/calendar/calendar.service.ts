import { Injectable } from '@nestjs/common';
import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { storeCalendars } from './calendar.queries.js';

/**
 * Stores the working calendars that authorities set in the notification service. The objection period (T-08) is counted in their working
 * days.
 */
@Injectable()
export class CalendarService {
  /** Stores each organisation's latest calendar, whatever the order of the messages. */
  async store(tx: Tx, arranged: readonly OrganisationCalendarArranged[]): Promise<void> {
    const inOrder = arranged.toSorted((a, b) => a.calendarVersion - b.calendarVersion);
    await storeCalendars(tx, [...new Map(inOrder.map((calendar) => [calendar.organisation, calendar])).values()]);
  }
}
