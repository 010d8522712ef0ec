import { Body, Controller, Get, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems } from '@safeguard/platform';
import { AccountLinkDto, AccountLinkListDto, ComparisonDto, ComparisonQuery, LinkedAnswerDto } from './account.dto.js';
import { AccountService } from './account.service.js';

/** Accounts of one person: whoever has two signs once. */
@ApiTags('assignment')
@Controller('api/accounts/links')
export class AccountController {
  constructor(private readonly accounts: AccountService) {}

  /** Says that accounts belong to one person. It holds from then on, also for what is already signed; there is no taking back. */
  @Post()
  @Allows('account.link')
  @Idempotent()
  @ApiCreatedResponse({ type: LinkedAnswerDto })
  @ApiProblems('invalid-fields')
  link(@CurrentCaller() caller: Caller, @Body() dto: AccountLinkDto): Promise<LinkedAnswerDto> {
    return this.accounts.link(caller, dto.accounts);
  }

  /** Whether two accounts are one person's: asked before a second operator confirms what the first began. */
  @Get('comparison')
  @Allows('account.link')
  @ApiOkResponse({ type: ComparisonDto })
  @ApiProblems('invalid-fields')
  async compare(@Query() { one, other }: ComparisonQuery): Promise<ComparisonDto> {
    return { samePerson: await this.accounts.areOne(one, other) };
  }

  @Get()
  @Allows('account.link')
  @ApiOkResponse({ type: AccountLinkListDto, description: 'The newest link first' })
  list(@CurrentCaller() caller: Caller): Promise<AccountLinkListDto> {
    return this.accounts.links(caller);
  }
}
