import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnDeparted } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { IncidentService } from '../country/incident.service.js';
import { ReviewService } from '../review/review.service.js';
import { EventAlerts } from './event-alerts.service.js';

/** Who has left is no longer reviewed again, and is met by events for as long as the journey lasts. */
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
      await this.reviews.follow(tx, fresh);
      await this.alerts.catchUpWithDeparted(
        tx,
        fresh.map(({ caseRef }) => caseRef),
      );
      await this.incidents.noteDepartures(tx, fresh);
    });
  }
}
