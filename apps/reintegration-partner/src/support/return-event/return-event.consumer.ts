import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import {
  ReturnApproved,
  ReturnClosed,
  ReturnDeparted,
  ReturnRefused,
  ReturnReopened,
  ReturnSuspended,
  ReturnWithdrawn,
} from '@safeguard/contracts';
import { Inbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { ReturnEventService } from './return-event.service.js';

@Controller()
export class ReturnEventConsumer {
  constructor(
    private readonly inbox: Inbox,
    private readonly events: ReturnEventService,
  ) {}

  @EventPattern<string>(ReturnApproved.type)
  async onApproved(@Payload() batch: Received<ReturnApproved>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.followApproval(tx, fresh, 'approved'));
  }

  @EventPattern<string>(ReturnSuspended.type)
  async onSuspended(@Payload() batch: Received<ReturnSuspended>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.followApproval(tx, fresh, 'suspended'));
  }

  @EventPattern<string>(ReturnRefused.type)
  async onRefused(@Payload() batch: Received<ReturnRefused>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.follow(tx, fresh, 'refused'));
  }

  @EventPattern<string>(ReturnWithdrawn.type)
  async onWithdrawn(@Payload() batch: Received<ReturnWithdrawn>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.follow(tx, fresh, 'withdrawn'));
  }

  @EventPattern<string>(ReturnClosed.type)
  async onClosed(@Payload() batch: Received<ReturnClosed>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.follow(tx, fresh, 'withdrawn'));
  }

  @EventPattern<string>(ReturnReopened.type)
  async onReopened(@Payload() batch: Received<ReturnReopened>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.follow(tx, fresh, 'open'));
  }

  @EventPattern<string>(ReturnDeparted.type)
  async onDeparted(@Payload() batch: Received<ReturnDeparted>[]): Promise<void> {
    await this.inbox.batch(batch, (tx, fresh) => this.events.depart(tx, fresh));
  }
}
