import { Body, Controller, Delete, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiNoContentResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { SubscriptionDto, SubscriptionList, SubscriptionView } from './subscription.dto.js';
import { SubscriptionService } from './subscription.service.js';

@Controller('api/subscriptions')
export class SubscriptionController {
  constructor(private readonly subscriptions: SubscriptionService) {}

  /** The caller's own subscriptions. */
  @Get()
  @Allows('subscription.manage')
  @ApiOkResponse({ type: SubscriptionList })
  list(@CurrentCaller() caller: Caller): Promise<SubscriptionList> {
    return this.subscriptions.list(caller);
  }

  @Post()
  @Allows('subscription.manage')
  @Idempotent()
  @ApiCreatedResponse({ type: SubscriptionView })
  @ApiProblems('too-many-subscriptions')
  create(@CurrentCaller() caller: Caller, @Body() dto: SubscriptionDto): Promise<SubscriptionView> {
    return this.subscriptions.create(caller, dto);
  }

  /** Ends the subscription. Its waiting deliveries are not sent. */
  @Delete(':id')
  @HttpCode(204)
  @Allows('subscription.manage')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  remove(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<void> {
    return this.subscriptions.remove(caller, id);
  }
}
