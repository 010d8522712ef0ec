import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { PartnerBarred } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { RelatedCasesService } from './related-cases.service.js';

@Controller()
export class PartnerBarredConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly related: RelatedCasesService,
  ) {}

  @EventPattern<string>(PartnerBarred.type)
  async onBarred(@Payload() batch: Received<PartnerBarred>[]): Promise<void> {
    await this.inbox.batch(batch, async (tx, bars) => {
      for (const { caseRef, partnerId } of bars) await this.related.announce(tx, { caseRef, partnerId });
    });
  }
}
