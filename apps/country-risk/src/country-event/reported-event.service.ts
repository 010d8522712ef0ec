import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Signer } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { askForEnd } from './country-event.queries.js';
import { diffEvents } from './diff-events.js';
import type { EventDifference, Reports } from './diff-events.js';
import { EventAlerts } from './event-alerts.service.js';
import { earlierReports, endReports, insertReports } from './reported-event.queries.js';

const isRaised = ({ from, to }: EventDifference): boolean => from === 'unknown' && to === 'yes';

/** Events and advisories as publishers' files and feeds report them, set-wise. */
@Injectable()
export class ReportedEventService {
  constructor(
    private readonly alerts: EventAlerts,
    private readonly clock: Clock,
  ) {}

  /** What the reports would change. */
  async differences(tx: Tx, { source, events, isOvertaken }: Reports): Promise<EventDifference[]> {
    if (events.length === 0) return [];
    const at = this.clock.now();
    return diffEvents(await earlierReports(tx, source, events, at), events, dayOf(at), isOvertaken);
  }

  /**
   * Enters what is new or said otherwise; whoever must know is told (AL-08). Anybody can write a file: where it ends or softens an event,
   * whoever applies it only asks for that end. Run it as the write of a profile change, so that new versions come of it in the same commit.
   */
  async report(tx: Tx, reports: Reports, publisher: string, by: Signer): Promise<void> {
    const changes = await this.differences(tx, reports);
    if (changes.length === 0) return;
    const at = this.clock.now();
    const reason = `${publisher} reports otherwise`;
    const raised = changes.filter(isRaised).flatMap(({ ends }) => ends ?? []);
    const asked = changes.filter((change) => !isRaised(change)).flatMap(({ ends }) => ends ?? []);
    await endReports(tx, raised, reason, by.userId, at);
    await askForEnd(tx, asked, reason, by, at);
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
