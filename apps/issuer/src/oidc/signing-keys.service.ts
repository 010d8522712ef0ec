import { Injectable } from '@nestjs/common';
import { DAY_MS, HOUR_MS } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId, KeyFileCipher } from '@safeguard/platform';
import { exportJWK, generateKeyPair } from 'jose';
import type { JWK } from 'jose';
import { IssuerConfig } from '../issuer.config.js';
import { planRotation } from './key-rotation.js';
import type { RotationRule } from './key-rotation.js';
import { deleteSigningKeys, insertSigningKey, listSigningKeys, lockSigningKeys } from './signing-key.queries.js';

const PURPOSE = 'signing-key';

/** Creates the keys that sign tokens, stores them encrypted in the database, and rotates them. */
@Injectable()
export class SigningKeys {
  private readonly rule: RotationRule;

  constructor(
    private readonly transactions: Transactions,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
    config: IssuerConfig,
  ) {
    this.rule = { everyMs: config.ISSUER_KEY_DAYS * DAY_MS, aheadMs: HOUR_MS, afterMs: config.ISSUER_TOKEN_SECONDS * 1_000 + HOUR_MS };
  }

  /** Performs any due rotation, and returns the keys to publish, with the signing key first. */
  current(): Promise<JWK[]> {
    return this.transactions.run(SYSTEM, async (tx) => {
      await lockSigningKeys(tx);
      const now = this.clock.now();
      const { next, over } = planRotation(await listSigningKeys(tx), this.rule, now);
      if (next !== undefined) await this.make(tx, now, next);
      if (over.length > 0) await deleteSigningKeys(tx, over);
      const rows = await listSigningKeys(tx);
      const { shown } = planRotation(rows, this.rule, now);
      const encrypted = new Map(rows.map((row) => [row.keyId, row.sealed]));
      return Promise.all(shown.map((keyId) => this.cipher.decrypt(PURPOSE, '', encrypted.get(keyId) ?? '') as Promise<JWK>));
    });
  }

  private async make(tx: Tx, createdAt: Date, signsFrom: Date): Promise<void> {
    const { privateKey } = await generateKeyPair('ES256', { extractable: true });
    const keyId = newId();
    const jwk = { ...(await exportJWK(privateKey)), kid: keyId, alg: 'ES256', use: 'sig' };
    await insertSigningKey(tx, { keyId, sealed: await this.cipher.encrypt(PURPOSE, '', jwk), createdAt, signsFrom });
  }
}
