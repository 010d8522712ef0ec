import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnRelated } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { BarredPartnerService } from './barred-partner.service.js';
import { KeptApartService } from './kept-apart.service.js';

@Controller()
export class BarredPartnerConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly barring: BarredPartnerService,
    private readonly keptApart: KeptApartService,
  ) {}

  @EventPattern<string>(ReturnRelated.type)
  async onRelated(@Payload() batch: Received<ReturnRelated>[]): Promise<void> {
    await this.inbox.batch(batch, async (tx, fresh) => {
      await this.keptApart.apply(tx, fresh);
      await this.barring.extend(tx, fresh);
    });
  }
}
