import { Injectable } from '@nestjs/common';
import { DueTasks } from '@safeguard/platform';
import { EventAlerts } from '../../review/event-alerts/event-alerts.service.js';

/** Clears the alerts of events whose last day has passed. */
@Injectable()
export class EndedEventsWorker extends DueTasks {
  constructor(alerts: EventAlerts) {
    super('10m', [
      {
        id: 'ended events',
        description: 'Clears the alerts of country events whose last day has passed.',
        run: () => alerts.clearExpired(),
      },
    ]);
  }
}
