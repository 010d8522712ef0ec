import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { HostSupportEnded, HostSupportRequested } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { HostRequestService } from './host-request.service.js';

@Controller()
export class HostRequestConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly requests: HostRequestService,
  ) {}

  @EventPattern<string>(HostSupportRequested.type)
  async onRequested(@Payload() batch: Received<HostSupportRequested>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.requests.open(tx, fresh));
  }

  @EventPattern<string>(HostSupportEnded.type)
  async onEnded(@Payload() batch: Received<HostSupportEnded>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.requests.endEarly(tx, fresh));
  }
}
