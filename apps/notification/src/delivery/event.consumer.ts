import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { CountryRiskChanged, ReturnObjectionLodged, ReturnObjectionResolved, ReturnStatusChanged } from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { EventDeliveryService } from './event-delivery.service.js';
import type { ToldEvent } from './event-delivery.service.js';

interface AboutReturn {
  readonly caseRef: string;
  readonly authority: string;
  readonly destinationCountry: string | null;
  readonly at: string;
}

const aboutReturn = (topic: ToldEvent['topic'], event: AboutReturn, state: string | null): ToldEvent => ({
  topic,
  country: event.destinationCountry ?? null,
  authority: event.authority,
  state,
  caseRef: event.caseRef,
  at: event.at,
});

/** Events somebody may have subscribed to. Most concern nobody; those leave no trace here. */
@Controller()
export class EventConsumer {
  constructor(private readonly events: EventDeliveryService) {}

  @EventPattern<string>(ReturnStatusChanged.type)
  onStatusChanged(@Payload() batch: Received<ReturnStatusChanged>[]): Promise<void> {
    return this.events.tell(batch, (event) => aboutReturn('return.status-changed', event, event.to));
  }

  @EventPattern<string>(ReturnObjectionLodged.type)
  onObjectionLodged(@Payload() batch: Received<ReturnObjectionLodged>[]): Promise<void> {
    return this.events.tell(batch, (event) => aboutReturn('return.objection-lodged', event, null));
  }

  @EventPattern<string>(ReturnObjectionResolved.type)
  onObjectionResolved(@Payload() batch: Received<ReturnObjectionResolved>[]): Promise<void> {
    return this.events.tell(batch, (event) => aboutReturn('return.objection-resolved', event, event.outcome));
  }

  @EventPattern<string>(CountryRiskChanged.type)
  onCountryRiskChanged(@Payload() batch: Received<CountryRiskChanged>[]): Promise<void> {
    // A profile that was only looked at again is no news to anybody.
    const changed = batch.filter(({ data: { from, to } }) => from !== to);
    return this.events.tell(changed, ({ country, to, at }) => ({
      topic: 'country-risk.changed',
      country,
      authority: null,
      state: to,
      caseRef: null,
      at,
    }));
  }
}
