import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { SubscriptionDto, SubscriptionList, SubscriptionView } from './subscription.dto.js';
import { SubscriptionService } from './subscription.service.js';

@Controller('api/subscriptions')
export class SubscriptionController {
  constructor(private readonly subscriptions: SubscriptionService) {}

  /** Lists the caller's own subscriptions. */
  @Read('', { right: 'subscription.manage', answer: SubscriptionList })
  list(@CurrentCaller() caller: Caller): Promise<SubscriptionList> {
    return this.subscriptions.list(caller);
  }

  /** Subscribes to alerts on one channel. */
  @Action('', { right: 'subscription.manage', answer: SubscriptionView, problems: ['too-many-subscriptions'] })
  create(@CurrentCaller() caller: Caller, @Body() dto: SubscriptionDto): Promise<SubscriptionView> {
    return this.subscriptions.create(caller, dto);
  }

  /** Ends the subscription. Its waiting deliveries are not sent. */
  @Action(':id', { method: 'delete', right: 'subscription.manage', status: 204, idempotent: true })
  remove(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<void> {
    return this.subscriptions.remove(caller, id);
  }
}
