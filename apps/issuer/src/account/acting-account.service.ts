import { Injectable } from '@nestjs/common';
import { invalidToken } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { IssuerConfig } from '../issuer.config.js';
import { ACCOUNT_ID } from './account.js';
import { holdAccount, isEndedOrRenewedSince } from './account.queries.js';

/** The account of a caller who signed in here, in a request that outlasts the check at the door. */
@Injectable()
export class ActingAccount {
  constructor(private readonly config: IssuerConfig) {}

  /** 401 where it has ended or was set up anew meanwhile; whoever does either from now on waits for `tx`, and finds what it wrote. */
  async hold(tx: Tx, { issuer, userId, authenticatedAt }: Caller): Promise<void> {
    const accountId = userId.slice(this.config.ISSUER_URL.length + 1);
    if (issuer !== this.config.ISSUER_URL || !ACCOUNT_ID.test(accountId)) return;
    await asSystem(tx, async () => {
      await holdAccount(tx, accountId);
      if (await isEndedOrRenewedSince(tx, accountId, authenticatedAt)) throw invalidToken();
    });
  }
}
