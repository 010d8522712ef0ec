import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Signer } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { requestEnd } from './country-event.queries.js';
import { diffEvents } from './diff-events.js';
import type { EventDifference, Reports } from './diff-events.js';
import { EventAlerts } from '../../review/event-alerts/event-alerts.service.js';
import { earlierReports, endReports, insertReports } from './reported-event.queries.js';

const isRaised = ({ from, to }: EventDifference): boolean => from === 'unknown' && to === 'yes';

/** Records, in batches, the events and advisories that publishers' files and feeds report. */
@Injectable()
export class ReportedEventService {
  constructor(
    private readonly alerts: EventAlerts,
    private readonly clock: Clock,
  ) {}

  /** Returns the changes that the reports would make. */
  async differences(tx: Tx, { source, events, isOvertaken }: Reports): Promise<EventDifference[]> {
    if (events.length === 0) return [];
    const at = this.clock.now();
    return diffEvents(await earlierReports(tx, source, events, at), events, dayOf(at), isOvertaken);
  }

  /**
   * Enters new and changed events and raises their alerts (AL-08). A file can be forged, so a file that ends or downgrades an event only
   * creates a request to end the event. Call this inside a profile change, so that the new profile versions are part of the same commit.
   */
  async report(tx: Tx, reports: Reports, publisher: string, by: Signer): Promise<void> {
    const changes = await this.differences(tx, reports);
    if (changes.length === 0) return;
    const at = this.clock.now();
    const reason = `${publisher} reports otherwise`;
    const raised = changes.filter(isRaised).flatMap(({ ends }) => ends ?? []);
    const toRequestEnd = changes.filter((change) => !isRaised(change)).flatMap(({ ends }) => ends ?? []);
    await endReports(tx, raised, reason, by.userId, at);
    await requestEnd(tx, toRequestEnd, reason, by, at);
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
