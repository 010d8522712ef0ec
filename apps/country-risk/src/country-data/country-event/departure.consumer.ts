import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnDeparted } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { IncidentService } from '../../country/incident.service.js';
import { ReviewService } from '../../review/review.service.js';
import { EventAlerts } from '../../review/event-alerts/event-alerts.service.js';

/** Handles departures. A departed return is no longer reviewed again, but country events apply to it until the journey ends. */
@Controller()
export class DepartureConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly reviews: ReviewService,
    private readonly alerts: EventAlerts,
    private readonly incidents: IncidentService,
  ) {}

  @EventPattern<string>(ReturnDeparted.type)
  async onDeparted(@Payload() batch: Received<ReturnDeparted>[]): Promise<void> {
    await this.inbox.batch(batch, async (tx, fresh) => {
      await this.reviews.recordLifecycle(tx, fresh);
      await this.alerts.catchUpWithDeparted(
        tx,
        fresh.map(({ caseRef }) => caseRef),
      );
      await this.incidents.recordDepartures(tx, fresh);
    });
  }
}
