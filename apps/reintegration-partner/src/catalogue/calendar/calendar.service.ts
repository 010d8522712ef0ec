import { Injectable } from '@nestjs/common';
import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { storeCalendars } from './calendar.queries.js';

/** Stores the working days that partners set in the notification service. A partner's reply deadline is counted in these days. */
@Injectable()
export class CalendarService {
  /** Stores each organisation's latest calendar, whatever order the messages arrive in. */
  async store(tx: Tx, arranged: readonly OrganisationCalendarArranged[]): Promise<void> {
    const inOrder = arranged.toSorted((a, b) => a.calendarVersion - b.calendarVersion);
    await storeCalendars(tx, [...new Map(inOrder.map((calendar) => [calendar.organisation, calendar])).values()]);
  }
}
