import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnHourChanged } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { ArrivalTimeService } from './arrival-time.service.js';

@Controller()
export class ArrivalTimeConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly arrivalTimes: ArrivalTimeService,
  ) {}

  @EventPattern<string>(ReturnHourChanged.type)
  async onChanged(@Payload() batch: Received<ReturnHourChanged>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.arrivalTimes.ask(tx, fresh));
  }
}
