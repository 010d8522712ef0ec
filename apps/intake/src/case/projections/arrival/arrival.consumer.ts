import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ArrivalConfirmed, ArrivalMissed, ArrivalRetracted, ConcernRaised, FollowUpOverdue, FollowUpRecorded } from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { ArrivalService } from './arrival.service.js';

@Controller()
export class ArrivalConsumer {
  constructor(private readonly arrivals: ArrivalService) {}

  @EventPattern<string>(ArrivalConfirmed.type)
  async onConfirmed(@Payload() batch: Received<ArrivalConfirmed>[]): Promise<void> {
    await this.arrivals.confirmed(batch);
  }

  @EventPattern<string>(ArrivalMissed.type)
  async onMissed(@Payload() batch: Received<ArrivalMissed>[]): Promise<void> {
    await this.arrivals.other('missed', batch);
  }

  @EventPattern<string>(ArrivalRetracted.type)
  async onRetracted(@Payload() batch: Received<ArrivalRetracted>[]): Promise<void> {
    await this.arrivals.other('retracted', batch);
  }

  @EventPattern<string>(FollowUpRecorded.type)
  async onFollowUp(@Payload() batch: Received<FollowUpRecorded>[]): Promise<void> {
    await this.arrivals.other('follow-up', batch);
  }

  @EventPattern<string>(FollowUpOverdue.type)
  async onOverdue(@Payload() batch: Received<FollowUpOverdue>[]): Promise<void> {
    await this.arrivals.other('follow-up-overdue', batch);
  }

  @EventPattern<string>(ConcernRaised.type)
  async onConcern(@Payload() batch: Received<ConcernRaised>[]): Promise<void> {
    await this.arrivals.other('concern', batch);
  }
}
