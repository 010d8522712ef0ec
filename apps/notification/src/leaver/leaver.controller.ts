import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiNoContentResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery } from '@safeguard/platform';
import { DutyRemovalDto, SubscriberDto, SubscriberList } from './leaver.dto.js';
import { LeaverService } from './leaver.service.js';

@ApiTags('alerts')
@Controller('api/subscriptions')
export class LeaverController {
  constructor(private readonly leavers: LeaverService) {}

  /** Colleagues whom the caller answers for and who were here within five weeks, are sent alerts, or have a webhook or a calendar. */
  @Get('subscribers')
  @Allows('subscriber.list')
  @ApiOkResponse({ type: SubscriberList })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: PageQuery): Promise<SubscriberList> {
    return this.leavers.list(caller, query);
  }

  /** Ends subscriptions, webhooks and calendar of one who has left. They are told so, and AL-34 is raised. */
  @Post('subscribers/removal')
  @HttpCode(204)
  @Allows('subscriber.remove')
  @Idempotent()
  @ApiNoContentResponse()
  @ApiProblems('not-found')
  remove(@CurrentCaller() caller: Caller, @Body() { account }: SubscriberDto): Promise<void> {
    return this.leavers.remove(caller, account);
  }

  /** Removes the contacts of an organisation of which nobody has signed in for five weeks. They are told so, and all monitors (AL-34). */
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
