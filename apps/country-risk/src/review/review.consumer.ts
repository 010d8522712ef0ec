import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnClosed, ReturnReopened, ReturnRevised, ReturnSubmitted, ReturnWithdrawn } from '@safeguard/contracts';
import type { FactsOnRecord } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { IncidentService } from '../country/incident.service.js';
import { EventAlerts } from './event-alerts/event-alerts.service.js';
import { ReviewService } from './review.service.js';

/** Reviews registered and revised cases. A return that has ended is no longer reviewed, unless it is reopened. */
@Controller()
export class ReviewConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly reviews: ReviewService,
    private readonly alerts: EventAlerts,
    private readonly incidents: IncidentService,
  ) {}

  @EventPattern<string>(ReturnSubmitted.type)
  async onSubmitted(@Payload() batch: Received<ReturnSubmitted>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.review(tx, fresh));
  }

  @EventPattern<string>(ReturnRevised.type)
  async onRevised(@Payload() batch: Received<ReturnRevised>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.review(tx, fresh));
  }

  @EventPattern<string>(ReturnWithdrawn.type)
  async onWithdrawn(@Payload() batch: Received<ReturnWithdrawn>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.reviews.recordLifecycle(tx, fresh));
  }

  @EventPattern<string>(ReturnClosed.type)
  async onClosed(@Payload() batch: Received<ReturnClosed>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.reviews.recordLifecycle(tx, fresh));
  }

  @EventPattern<string>(ReturnReopened.type)
  async onReopened(@Payload() batch: Received<ReturnReopened>[]): Promise<void> {
    await this.inbox.batch(batch, async (tx, fresh) => {
      await this.reviews.recordLifecycle(tx, fresh, { isOpen: true });
      await this.incidents.recordReopenings(tx, fresh);
    });
  }

  /**
   * Reviews the cases, then raises any missed event alerts. Only the facts name the transit countries, and they may arrive after the
   * departure and after an event in a transit country.
   */
  private async review(tx: Tx, records: readonly FactsOnRecord[]): Promise<void> {
    await this.reviews.reviewReceived(tx, records);
    const caseRefs = records.map(({ caseRef }) => caseRef);
    await this.alerts.catchUp(tx, caseRefs);
    if (records.some(({ revision }) => revision > 1)) await this.incidents.recordRevisions(tx, caseRefs);
  }
}
