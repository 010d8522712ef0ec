import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { messageOf, PartnerBarred, ReturnRelated } from '@safeguard/contracts';
import { Inbox, Outbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { relatedCases } from '../same-person/same-person.queries.js';

/** Who belongs to whom is known here alone: a partner that is kept from one case is to be kept from her family's too. */
@Controller()
export class PartnerBarredConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly outbox: Outbox,
  ) {}

  @EventPattern<string>(PartnerBarred.type)
  async onBarred(@Payload() batch: Received<PartnerBarred>[]): Promise<void> {
    await this.inbox.batch(batch, async (tx, bars) => {
      for (const { caseRef, partnerId } of bars) {
        const related = await relatedCases(tx, caseRef);
        if (related.length > 0) await this.outbox.add(tx, [messageOf(ReturnRelated, { caseRef, partnerId, related })]);
      }
    });
  }
}
