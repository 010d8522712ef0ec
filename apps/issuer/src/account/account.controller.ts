import { Controller, Get, Headers, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidPipe } from '@safeguard/platform';
import { AccountPageDto, EndedAccountDto } from './account.dto.js';
import { Accounts } from './accounts.service.js';

@Controller('api/accounts')
export class AccountController {
  constructor(private readonly accounts: Accounts) {}

  /** Lists the accounts of the caller's organisation, and those that it invited. */
  @Get()
  @Allows('account.read')
  @ApiOkResponse({ type: AccountPageDto })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<AccountPageDto> {
    return this.accounts.list(caller, page);
  }

  /**
   * Deactivates an account, so that its sessions and tokens stop working within five seconds. An operator may deactivate any account. Other
   * users must be senior officers to deactivate a representative or guardian. The users responsible for the account's cases are notified.
   */
  @Post(':accountId/end')
  @HttpCode(200)
  @Allows('account.end')
  @Idempotent()
  @ApiOkResponse({ type: EndedAccountDto })
  @ApiProblems('not-found', 'senior-required', 'let-in-elsewhere', 'service-unavailable')
  end(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @Param('accountId', UuidPipe) accountId: string,
  ): Promise<EndedAccountDto> {
    return this.accounts.end(caller, { authorization }, accountId);
  }
}
