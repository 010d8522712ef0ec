import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { digestOf } from '../credential/secrets.js';
import { deleteRecordsOfAccount } from './session.queries.js';

/** Manages an account's active sessions on all devices. */
@Injectable()
export class OpenSessions {
  /**
   * Ends the account's sessions at the issuer, and the refresh tokens with which the gateway renews its own sessions. `RevokedAccounts`
   * covers access tokens.
   */
  endAllOf(tx: Tx, accountId: string): Promise<void> {
    return deleteRecordsOfAccount(tx, digestOf(accountId));
  }
}
