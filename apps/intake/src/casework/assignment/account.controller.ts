import { Body, Controller, Get, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems } from '@safeguard/platform';
import {
  AccountLinkDto,
  AccountLinkListDto,
  AccountNamesQuery,
  AccountNamesView,
  ComparisonDto,
  ComparisonQuery,
  LinkedAnswerDto,
} from './account.dto.js';
import { AccountService } from './account.service.js';

/** Names accounts, and links the accounts of one person, so that the person can sign only once. */
@Controller('api/accounts')
export class AccountController {
  constructor(private readonly accounts: AccountService) {}

  /** Records that accounts belong to one person. This also affects existing signatures, and cannot be undone. */
  @Post('links')
  @Allows('account.link')
  @Idempotent()
  @ApiCreatedResponse({ type: LinkedAnswerDto })
  @ApiProblems('invalid-fields')
  link(@CurrentCaller() caller: Caller, @Body() dto: AccountLinkDto): Promise<LinkedAnswerDto> {
    return this.accounts.link(caller, dto.accounts);
  }

  /** Returns whether two accounts belong to one person. This is checked before a second operator confirms the first operator's action. */
  @Get('links/comparison')
  @Allows('account.link')
  @ApiOkResponse({ type: ComparisonDto })
  @ApiProblems('invalid-fields')
  async compare(@Query() { one, other }: ComparisonQuery): Promise<ComparisonDto> {
    return { samePerson: await this.accounts.areSamePerson(one, other) };
  }

  /** Returns the names behind user ids. An account is omitted if it has never signed in, or if you share no organisation or case with it. */
  @Get('names')
  @Allows('account.read-name')
  @ApiOkResponse({ type: AccountNamesView })
  @ApiProblems('invalid-fields')
  async names(@CurrentCaller() caller: Caller, @Query() { user }: AccountNamesQuery): Promise<AccountNamesView> {
    return { items: await this.accounts.names(caller, user) };
  }

  @Get('links')
  @Allows('account.link')
  @ApiOkResponse({ type: AccountLinkListDto, description: 'The newest link first' })
  list(@CurrentCaller() caller: Caller): Promise<AccountLinkListDto> {
    return this.accounts.links(caller);
  }
}
