import { Body, Controller, Get, Patch } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { RecipientDto, RecipientView } from './recipient.dto.js';
import { RecipientService } from './recipient.service.js';

@Controller('api/subscriptions/settings')
export class RecipientController {
  constructor(private readonly recipients: RecipientService) {}

  /** Returns the caller's language, time zone and quiet hours. */
  @Get()
  @Allows('subscription.manage')
  @ApiOkResponse({ type: RecipientView })
  read(@CurrentCaller() caller: Caller): Promise<RecipientView> {
    return this.recipients.read(caller);
  }

  @Patch()
  @Allows('subscription.manage')
  @Idempotent()
  @ApiOkResponse({ type: RecipientView })
  change(@CurrentCaller() caller: Caller, @Body() dto: RecipientDto): Promise<RecipientView> {
    return this.recipients.change(caller, dto);
  }
}
