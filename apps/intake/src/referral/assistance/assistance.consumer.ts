import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { HostSupportChanged } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { ReferralAssistance } from './assistance.service.js';

@Controller()
export class AssistanceConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly assistance: ReferralAssistance,
  ) {}

  @EventPattern<string>(HostSupportChanged.type)
  async onChanged(@Payload() batch: Received<HostSupportChanged>[]): Promise<void> {
    // Processes the newest reports first, so that a batch adds only one record for each request.
    await this.inbox.batch(batch, async (tx, fresh) => {
      for (const report of fresh.toSorted((a, b) => b.version - a.version)) await this.assistance.record(tx, report);
    });
  }
}
