import { Injectable } from '@nestjs/common';
import { CallerInterceptor, invalidToken } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { IssuerConfig } from '../issuer.config.js';
import { Accounts } from './accounts.service.js';

/**
 * Rejects the token of an ended or recovered account at once, although other services accept it for a few more seconds. Its holder
 * therefore cannot invite a successor or end a colleague's account.
 */
@Injectable()
export class ActiveAccountInterceptor extends CallerInterceptor {
  constructor(
    private readonly accounts: Accounts,
    private readonly config: IssuerConfig,
  ) {
    super();
  }

  protected async onCaller({ issuer, userId, authenticatedAt }: Caller): Promise<void> {
    if (issuer === this.config.ISSUER_URL && (await this.accounts.isVoid(userId.slice(issuer.length + 1), authenticatedAt)))
      throw invalidToken();
  }
}
