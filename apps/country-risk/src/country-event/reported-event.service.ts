import { Injectable } from '@nestjs/common';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { diffEvents } from './diff-events.js';
import type { EventDifference, Reports } from './diff-events.js';
import { EventAlerts } from './event-alerts.service.js';
import { earlierReports, endReports, insertReports } from './reported-event.queries.js';

/** Events and advisories as publishers' files and feeds report them, set-wise. */
@Injectable()
export class ReportedEventService {
  constructor(
    private readonly alerts: EventAlerts,
    private readonly clock: Clock,
  ) {}

  /** What the reports would change. */
  async differences(tx: Tx, { source, events, isOvertaken }: Reports): Promise<EventDifference[]> {
    return events.length === 0 ? [] : diffEvents(await earlierReports(tx, source, events), events, isOvertaken);
  }

  /**
   * Enters what is new or said otherwise, and ends what the publisher says has ended; whoever must know is told (AL-08). Run it as the
   * write of a profile change, so that new profile versions come of it in the same commit.
   */
  async report(tx: Tx, reports: Reports, publisher: string, by: AccessContext): Promise<void> {
    const changes = await this.differences(tx, reports);
    if (changes.length === 0) return;
    const at = this.clock.now();
    const ended = changes.flatMap(({ ends }) => ends ?? []);
    await endReports(tx, ended, `${publisher} reports otherwise`, by.userId, at);
    const entered = changes.flatMap(({ to, since, country, flag, key, text }) =>
      since === null
        ? []
        : [
            {
              eventId: newId(),
              country,
              flag,
              key,
              value: to ?? 'yes',
              isOver: to === null,
              from: since,
              text: `${publisher}: ${text} (${key})`.slice(0, 300),
            },
          ],
    );
    await insertReports(tx, reports.source, entered, by.userId, at);
    const over = entered.filter(({ isOver }) => isOver).map(({ eventId }) => eventId);
    await endReports(tx, over, `${publisher} reports it as over`, by.userId, at);
    const begun = entered.filter(({ isOver }) => !isOver);
    await this.alerts.clearEnded(tx);
    await this.alerts.raise(tx, begun);
  }
}
