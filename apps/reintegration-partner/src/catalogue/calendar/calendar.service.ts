import { Injectable } from '@nestjs/common';
import type { OrganisationCalendarArranged } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { keepCalendars } from './calendar.queries.js';

/** When partners work, as they arranged it in notification: the time they have to answer is counted in their working days. */
@Injectable()
export class CalendarService {
  /** The latest of each organisation, in whatever order they come. */
  async keep(tx: Tx, arranged: readonly OrganisationCalendarArranged[]): Promise<void> {
    const inOrder = arranged.toSorted((a, b) => a.calendarVersion - b.calendarVersion);
    await keepCalendars(tx, [...new Map(inOrder.map((calendar) => [calendar.organisation, calendar])).values()]);
  }
}
