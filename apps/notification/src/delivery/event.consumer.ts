import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { CountryRiskChanged, ReturnObjectionLodged, ReturnObjectionResolved, ReturnStatusChanged } from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { EventDeliveryService } from './event-delivery.service.js';
import type { NotifiableEvent } from './event-delivery.service.js';

interface AboutReturn {
  readonly caseRef: string;
  readonly authority: string;
  readonly destinationCountry: string | null;
  readonly at: string;
}

const aboutReturn = (topic: NotifiableEvent['topic'], event: AboutReturn, state: string | null): NotifiableEvent => ({
  topic,
  country: event.destinationCountry ?? null,
  authority: event.authority,
  state,
  caseRef: event.caseRef,
  at: event.at,
});

/** Consumes the events that users can subscribe to. Most have no subscriber and are not stored. */
@Controller()
export class EventConsumer {
  constructor(private readonly events: EventDeliveryService) {}

  @EventPattern<string>(ReturnStatusChanged.type)
  onStatusChanged(@Payload() batch: Received<ReturnStatusChanged>[]): Promise<void> {
    return this.events.notify(batch, (event) => aboutReturn('return.status-changed', event, event.to));
  }

  @EventPattern<string>(ReturnObjectionLodged.type)
  onObjectionLodged(@Payload() batch: Received<ReturnObjectionLodged>[]): Promise<void> {
    return this.events.notify(batch, (event) => aboutReturn('return.objection-lodged', event, null));
  }

  @EventPattern<string>(ReturnObjectionResolved.type)
  onObjectionResolved(@Payload() batch: Received<ReturnObjectionResolved>[]): Promise<void> {
    return this.events.notify(batch, (event) => aboutReturn('return.objection-resolved', event, event.outcome));
  }

  @EventPattern<string>(CountryRiskChanged.type)
  onCountryRiskChanged(@Payload() batch: Received<CountryRiskChanged>[]): Promise<void> {
    // A profile that was refreshed without a change of level is not announced.
    const changed = batch.filter(({ data: { from, to } }) => from !== to);
    return this.events.notify(changed, ({ country, to, at }) => ({
      topic: 'country-risk.changed',
      country,
      authority: null,
      state: to,
      caseRef: null,
      at,
    }));
  }
}
