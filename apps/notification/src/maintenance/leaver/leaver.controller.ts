import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiNoContentResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery } from '@safeguard/platform';
import { DutyRemovalDto, SubscriberDto, SubscriberList } from './leaver.dto.js';
import { LeaverService } from './leaver.service.js';

@Controller('api/subscriptions')
export class LeaverController {
  constructor(private readonly leavers: LeaverService) {}

  /** Lists the colleagues whom the caller manages and who signed in within five weeks, receive alerts, or have a webhook or calendar. */
  @Get('subscribers')
  @Allows('subscriber.list')
  @ApiOkResponse({ type: SubscriberList })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: PageQuery): Promise<SubscriberList> {
    return this.leavers.list(caller, query);
  }

  /**
   * Ends the subscriptions, webhooks and calendar of a user who has left. The user is notified, and alert AL-34 (a user no longer receives
   * alerts) is raised.
   */
  @Post('subscribers/removal')
  @HttpCode(204)
  @Allows('subscriber.remove')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  remove(@CurrentCaller() caller: Caller, @Body() { account }: SubscriberDto): Promise<void> {
    return this.leavers.remove(caller, account);
  }

  /** Removes the duty contacts of an organisation without a sign-in for five weeks. The contacts and all monitors are notified (AL-34). */
  @Post('duty/removal')
  @HttpCode(204)
  @Allows('duty.remove')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  removeContacts(@CurrentCaller() caller: Caller, @Body() { organisation }: DutyRemovalDto): Promise<void> {
    return this.leavers.removeContacts(caller, organisation);
  }
}
