import { Injectable } from '@nestjs/common';
import { CallerInterceptor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { AccountService } from './account.service.js';

/** Nobody acts on a case before it is known whose account it is. */
@Injectable()
export class AccountInterceptor extends CallerInterceptor {
  constructor(private readonly accounts: AccountService) {
    super();
  }

  protected override meet(caller: Caller): Promise<void> {
    return this.accounts.meet(caller);
  }
}
