import { Body, Controller, Delete, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiNoContentResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidPipe } from '@safeguard/platform';
import { DeliveryPage, TestView, WebhookDto, WebhookList, WebhookSecretView, WebhookView } from './webhook.dto.js';
import { WebhookService } from './webhook.service.js';

@ApiTags('alerts')
@Controller('api/webhooks')
export class WebhookController {
  constructor(private readonly webhooks: WebhookService) {}

  /** The caller's own. */
  @Get()
  @Allows('subscription.manage')
  @ApiOkResponse({ type: WebhookList })
  list(@CurrentCaller() caller: Caller): Promise<WebhookList> {
    return this.webhooks.list(caller);
  }

  /** Receives nothing until a subscription names it. Answers with the secret, which is shown this once. */
  @Post()
  @Allows('subscription.manage')
  @Idempotent()
  @ApiCreatedResponse({ type: WebhookSecretView })
  @ApiProblems('invalid-fields', 'too-many-webhooks')
  create(@CurrentCaller() caller: Caller, @Body() dto: WebhookDto): Promise<WebhookSecretView> {
    return this.webhooks.create(caller, dto);
  }

  /** Ends it with its subscriptions; what waits for it is not sent any more. */
  @Delete(':id')
  @HttpCode(204)
  @Allows('subscription.manage')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  remove(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<void> {
    return this.webhooks.remove(caller, id);
  }

  /** A new secret; the one before it signs along for 24 hours. */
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

  /** Switches on again what was disabled; what waited is sent. */
  @Post(':id/activation')
  @HttpCode(200)
  @Allows('subscription.manage')
  @Idempotent()
  @ApiOkResponse({ type: WebhookView })
  @ApiProblems('not-found', 'address-lost')
  activate(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<WebhookView> {
    return this.webhooks.activate(caller, id);
  }

  /** What was sent and what became of it, newest first; kept for 90 days. */
  @Get(':id/deliveries')
  @Allows('subscription.manage')
  @ApiOkResponse({ type: DeliveryPage })
  @ApiProblems('not-found', 'bad-cursor')
  deliveries(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Query() page: PageQuery): Promise<DeliveryPage> {
    return this.webhooks.deliveriesOf(caller, id, page);
  }
}
