import { Injectable } from '@nestjs/common';
import { CallerInterceptor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { AccountService } from './account.service.js';

/** Records the caller's account before any request is handled. */
@Injectable()
export class AccountInterceptor extends CallerInterceptor {
  constructor(private readonly accounts: AccountService) {
    super();
  }

  protected override onCaller(caller: Caller): Promise<void> {
    return this.accounts.meet(caller);
  }
}
