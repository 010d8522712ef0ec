import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { CannotDecrypt, Clock, KeyFileCipher } from '@safeguard/platform';
import { insertCeremony, purgeCeremonies, takeCeremony } from './ceremony.queries.js';
import { digestOf, newSecret } from './secrets.js';

const LIFETIME_MS = 900_000;
const PURGE_BATCH_SIZE = 1_000;

/** Stores the pending state of a sign-in or setup page. Only the browser holds its key, and can use it once within 15 minutes. */
@Injectable()
export class Ceremonies {
  constructor(
    private readonly transactions: Transactions,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
  ) {}

  /** Starts a ceremony. `about` names its purpose, so that a response cannot be reused for another purpose. */
  async begin(about: string, value: object): Promise<string> {
    const secret = newSecret();
    const expiresAt = new Date(this.clock.now().getTime() + LIFETIME_MS);
    const encrypted = await this.cipher.encrypt(`ceremony:${about}`, secret, value);
    await this.transactions.run(SYSTEM, (tx) => insertCeremony(tx, digestOf(secret), encrypted, expiresAt));
    return secret;
  }

  async take(about: string, secret: string): Promise<unknown> {
    const encrypted = await this.transactions.run(SYSTEM, (tx) => takeCeremony(tx, digestOf(secret), this.clock.now()));
    if (encrypted === undefined) return undefined;
    try {
      return await this.cipher.decrypt(`ceremony:${about}`, secret, encrypted);
    } catch (error) {
      if (error instanceof CannotDecrypt) return undefined;
      throw error;
    }
  }

  purge(): Promise<number> {
    return this.transactions.run(SYSTEM, (tx) => purgeCeremonies(tx, this.clock.now(), PURGE_BATCH_SIZE));
  }
}
