import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { DeliveryPage, TestView, WebhookDto, WebhookList, WebhookSecretView, WebhookView } from './webhook.dto.js';
import { WebhookService } from './webhook.service.js';

@Controller('api/webhooks')
export class WebhookController {
  constructor(private readonly webhooks: WebhookService) {}

  /** Lists the caller's own webhooks. */
  @Read('', { right: 'subscription.manage', answer: WebhookList })
  list(@CurrentCaller() caller: Caller): Promise<WebhookList> {
    return this.webhooks.list(caller);
  }

  /**
   * Registers a webhook, which receives nothing until a subscription names it. The response contains the secret, which is shown only once.
   */
  @Action('', { right: 'subscription.manage', answer: WebhookSecretView, problems: ['too-many-webhooks'] })
  create(@CurrentCaller() caller: Caller, @Body() dto: WebhookDto): Promise<WebhookSecretView> {
    return this.webhooks.create(caller, dto);
  }

  /** Deletes the webhook and its subscriptions. Waiting deliveries are not sent. */
  @Action(':id', { method: 'delete', right: 'subscription.manage', status: 204, idempotent: true })
  remove(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<void> {
    return this.webhooks.remove(caller, id);
  }

  /** Creates a new signing secret for the webhook. Events are also signed with the previous one for 24 hours. */
  @Action(':id/secret', { right: 'subscription.manage', answer: WebhookSecretView, problems: ['address-lost'] })
  rotate(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<WebhookSecretView> {
    return this.webhooks.rotate(caller, id);
  }

  /** Sends a `webhook.test` event to the webhook. */
  @Action(':id/test', { right: 'subscription.manage', answer: TestView })
  test(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<TestView> {
    return this.webhooks.test(caller, id);
  }

  /** Enables a disabled webhook again. Its waiting deliveries are sent. */
  @Action(':id/activation', { right: 'subscription.manage', status: 200, answer: WebhookView, problems: ['address-lost'] })
  activate(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<WebhookView> {
    return this.webhooks.activate(caller, id);
  }

  /** Lists the webhook's deliveries and their outcomes, newest first. They are kept for 90 days. */
  @Read(':id/deliveries', { right: 'subscription.manage', answer: DeliveryPage, problems: ['bad-cursor'] })
  deliveries(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Query() page: PageQuery): Promise<DeliveryPage> {
    return this.webhooks.deliveriesOf(caller, id, page);
  }
}
