import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { ReturnRevised, ReturnSubmitted } from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { IntakeFactsService } from './intake-facts.service.js';

@Controller()
export class SupportRequestConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly facts: IntakeFactsService,
  ) {}

  @EventPattern<string>(ReturnSubmitted.type)
  async onSubmitted(@Payload() batch: Received<ReturnSubmitted>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.facts.ask(tx, fresh));
  }

  @EventPattern<string>(ReturnRevised.type)
  async onRevised(@Payload() batch: Received<ReturnRevised>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.facts.ask(tx, fresh));
  }
}
