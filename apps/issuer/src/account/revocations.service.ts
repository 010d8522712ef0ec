import { Injectable } from '@nestjs/common';
import { addHours } from '@safeguard/contracts';
import { revocationDigest } from '@safeguard/identity';
import type { RevocationDocument } from '@safeguard/identity';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, SystemClock } from '@safeguard/platform';
import { IssuerConfig } from '../issuer.config.js';
import { revokedAccounts } from './revocation.queries.js';

/** How long a revoked account is listed: twice the longest lifetime of a token. */
const LISTED_HOURS = 2;
/** The route is public, so the database is read at most this often. */
const CACHED_MS = 500;

/** The accounts whose tokens the other services must refuse before they expire. */
@Injectable()
export class RevokedAccounts {
  private cached: { readonly at: number; readonly document: Promise<RevocationDocument> } | undefined;
  // Recoveries are stored in real time, like the sign-ins that they are compared with.
  private readonly providerClock = new SystemClock();

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly config: IssuerConfig,
  ) {}

  document(): Promise<RevocationDocument> {
    const at = performance.now();
    if (this.cached === undefined || at - this.cached.at >= CACHED_MS) this.cached = { at, document: this.read() };
    return this.cached.document;
  }

  private async read(): Promise<RevocationDocument> {
    const since = (clock: Clock): Date => addHours(clock.now(), -LISTED_HOURS);
    const rows = await this.transactions.run(SYSTEM, (tx) => revokedAccounts(tx, since(this.clock), since(this.providerClock)));
    const markOf = (accountId: string): string => revocationDigest(`${this.config.ISSUER_URL}|${accountId}`);
    return {
      ended: rows.filter(({ hasEnded }) => hasEnded).map(({ accountId }) => markOf(accountId)),
      recovered: Object.fromEntries(
        rows.flatMap(({ accountId, renewedAt }) =>
          renewedAt === null ? [] : [[markOf(accountId), Math.floor(renewedAt.getTime() / 1_000)]],
        ),
      ),
    };
  }
}
