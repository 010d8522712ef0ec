import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { deleteCredentials, insertRecoveryCodes, takeRecoveryCode } from './credential.queries.js';
import { digestOf, newWrittenKey, readWrittenKey, WRITTEN_KEY_GROUPS } from './secrets.js';

const RECOVERY_CODES = 8;

/** Manages an account's credentials as a whole, and its recovery codes. */
@Injectable()
export class Credentials {
  /** Deletes all passkeys, the authenticator app and the recovery codes, as happens whenever an account is set up again. */
  deleteAll(tx: Tx, accountId: string): Promise<void> {
    return deleteCredentials(tx, accountId);
  }

  /** Creates codes for the user to write down. Each can be used once to set up a new passkey or app. */
  async newRecoveryCodes(tx: Tx, accountId: string): Promise<string[]> {
    const codes = Array.from({ length: RECOVERY_CODES }, () => newWrittenKey(WRITTEN_KEY_GROUPS.recovery));
    await insertRecoveryCodes(tx, accountId, codes.map(digestOf));
    return codes;
  }

  /** Consumes a recovery code and returns its account, or undefined if the code is invalid. */
  async takeRecoveryCode(tx: Tx, typed: string): Promise<string | undefined> {
    const code = readWrittenKey(typed, WRITTEN_KEY_GROUPS.recovery);
    return code === null ? undefined : takeRecoveryCode(tx, digestOf(code));
  }
}
