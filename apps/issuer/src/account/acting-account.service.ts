import { Injectable } from '@nestjs/common';
import { invalidToken } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { IssuerConfig } from '../issuer.config.js';
import { ACCOUNT_ID } from './account.js';
import { lockAccount, isEndedOrRenewedSince } from './account.queries.js';

/** Rechecks the account of a caller who signed in here, because a request can outlast its authentication. */
@Injectable()
export class ActingAccount {
  constructor(private readonly config: IssuerConfig) {}

  /**
   * Locks the caller's account, and throws 401 if it was deactivated or set up again meanwhile. A later deactivation or renewal waits for
   * `tx` and sees its writes.
   */
  async lock(tx: Tx, { issuer, userId, authenticatedAt }: Caller): Promise<void> {
    const accountId = userId.slice(this.config.ISSUER_URL.length + 1);
    if (issuer !== this.config.ISSUER_URL || !ACCOUNT_ID.test(accountId)) return;
    await asSystem(tx, async () => {
      await lockAccount(tx, accountId);
      if (await isEndedOrRenewedSince(tx, accountId, authenticatedAt)) throw invalidToken();
    });
  }
}
