import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnRelated } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { BarredPartnerService } from './barred-partner.service.js';

@Controller()
export class BarredPartnerConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly barring: BarredPartnerService,
  ) {}

  @EventPattern<string>(ReturnRelated.type)
  async onRelated(@Payload() batch: Received<ReturnRelated>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.barring.extend(tx, fresh));
  }
}
