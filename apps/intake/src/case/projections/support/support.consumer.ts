import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import {
  BarsChanged,
  PartnerOut,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportRequested,
  SupportWithdrawn,
} from '@safeguard/contracts';
import type { Received } from '@safeguard/messaging';
import { SupportService } from './support.service.js';

@Controller()
export class SupportConsumer {
  constructor(private readonly support: SupportService) {}

  @EventPattern<string>(SupportRequested.type)
  async onRequested(@Payload() batch: Received<SupportRequested>[]): Promise<void> {
    await this.support.requested(batch);
  }

  @EventPattern<string>(SupportConfirmed.type)
  async onConfirmed(@Payload() batch: Received<SupportConfirmed>[]): Promise<void> {
    await this.support.confirmed(batch);
  }

  @EventPattern<string>(SupportDeclined.type)
  async onDeclined(@Payload() batch: Received<SupportDeclined>[]): Promise<void> {
    await this.support.declined(batch);
  }

  @EventPattern<string>(SupportLapsed.type)
  async onLapsed(@Payload() batch: Received<SupportLapsed>[]): Promise<void> {
    await this.support.ended(batch);
  }

  @EventPattern<string>(SupportWithdrawn.type)
  async onWithdrawn(@Payload() batch: Received<SupportWithdrawn>[]): Promise<void> {
    await this.support.ended(batch);
  }

  @EventPattern<string>(BarsChanged.type)
  async onBarsChanged(@Payload() batch: Received<BarsChanged>[]): Promise<void> {
    await this.support.barsChanged(batch);
  }

  @EventPattern<string>(PartnerOut.type)
  async onPartnerOut(@Payload() batch: Received<PartnerOut>[]): Promise<void> {
    await this.support.partnerOut(batch);
  }
}
