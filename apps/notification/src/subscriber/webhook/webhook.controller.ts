import { Body, Controller, Delete, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiNoContentResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidPipe } from '@safeguard/platform';
import { DeliveryPage, TestView, WebhookDto, WebhookList, WebhookSecretView, WebhookView } from './webhook.dto.js';
import { WebhookService } from './webhook.service.js';

@Controller('api/webhooks')
export class WebhookController {
  constructor(private readonly webhooks: WebhookService) {}

  /** Lists the caller's own webhooks. */
  @Get()
  @Allows('subscription.manage')
  @ApiOkResponse({ type: WebhookList })
  list(@CurrentCaller() caller: Caller): Promise<WebhookList> {
    return this.webhooks.list(caller);
  }

  /**
   * Registers a webhook, which receives nothing until a subscription names it. The response contains the secret, which is shown only once.
   */
  @Post()
  @Allows('subscription.manage')
  @Idempotent()
  @ApiCreatedResponse({ type: WebhookSecretView })
  @ApiProblems('invalid-fields', 'too-many-webhooks')
  create(@CurrentCaller() caller: Caller, @Body() dto: WebhookDto): Promise<WebhookSecretView> {
    return this.webhooks.create(caller, dto);
  }

  /** Deletes the webhook and its subscriptions. Waiting deliveries are not sent. */
  @Delete(':id')
  @HttpCode(204)
  @Allows('subscription.manage')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  remove(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<void> {
    return this.webhooks.remove(caller, id);
  }

  /** Creates a new secret. Events are also signed with the previous one for 24 hours. */
  @Post(':id/secret')
  @Allows('subscription.manage')
  @Idempotent()
  @ApiCreatedResponse({ type: WebhookSecretView })
  @ApiProblems('not-found', 'address-lost')
  rotate(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<WebhookSecretView> {
    return this.webhooks.rotate(caller, id);
  }

  /** Sends `webhook.test`. */
  @Post(':id/test')
  @Allows('subscription.manage')
  @Idempotent()
  @ApiCreatedResponse({ type: TestView })
  @ApiProblems('not-found')
  test(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<TestView> {
    return this.webhooks.test(caller, id);
  }

  /** Enables a disabled webhook again. Its waiting deliveries are sent. */
  @Post(':id/activation')
  @HttpCode(200)
  @Allows('subscription.manage')
  @Idempotent()
  @ApiOkResponse({ type: WebhookView })
  @ApiProblems('not-found', 'address-lost')
  activate(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<WebhookView> {
    return this.webhooks.activate(caller, id);
  }

  /** Lists the webhook's deliveries and their outcomes, newest first. They are kept for 90 days. */
  @Get(':id/deliveries')
  @Allows('subscription.manage')
  @ApiOkResponse({ type: DeliveryPage })
  @ApiProblems('not-found', 'bad-cursor')
  deliveries(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Query() page: PageQuery): Promise<DeliveryPage> {
    return this.webhooks.deliveriesOf(caller, id, page);
  }
}
