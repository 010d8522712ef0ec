import { Body, Controller, Headers, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { AccountPageDto, EndedAccountDto, NewRolesDto, RoleChangeDto } from './account.dto.js';
import { Accounts } from './accounts.service.js';
import { RoleChanges } from './role-change.service.js';

@Controller('api/accounts')
export class AccountController {
  constructor(
    private readonly accounts: Accounts,
    private readonly roleChanges: RoleChanges,
  ) {}

  /** Lists the accounts of the caller's organisation, and those that it invited. */
  @Read('', { right: 'account.read', answer: AccountPageDto, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: PageQuery): Promise<AccountPageDto> {
    return this.accounts.list(caller, page);
  }

  /**
   * Requests or approves a change of a staff account's roles. It takes effect when a second operator or senior officer sends the same roles
   * within 72 hours, and reaches an open session at its next token renewal.
   */
  @Action(':accountId/roles', {
    right: 'account.change-roles',
    status: 200,
    answer: RoleChangeDto,
    problems: ['not-yours-to-invite', 'revision-changed', 'service-unavailable'],
  })
  changeRoles(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @UuidParam('accountId') accountId: string,
    @Body() { roles }: NewRolesDto,
  ): Promise<RoleChangeDto> {
    return this.roleChanges.change(caller, { authorization }, accountId, roles);
  }

  /**
   * Deactivates an account, so that its sessions and tokens stop working within five seconds. An operator may deactivate any account. Other
   * users must be senior officers to deactivate a representative or guardian. The users responsible for the account's cases are notified.
   */
  @Action(':accountId/end', {
    right: 'account.end',
    status: 200,
    answer: EndedAccountDto,
    problems: ['senior-required', 'let-in-elsewhere', 'service-unavailable'],
  })
  end(
    @CurrentCaller() caller: Caller,
    @Headers('authorization') authorization: string,
    @UuidParam('accountId') accountId: string,
  ): Promise<EndedAccountDto> {
    return this.accounts.end(caller, { authorization }, accountId);
  }
}
