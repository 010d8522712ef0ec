import { Logger } from '@nestjs/common';
import { createHash } from 'node:crypto';
import type { Caller } from './caller.js';
import type { OidcIssuer } from './oidc-issuer.js';

/** Set in the tokens of an issuer that publishes a `RevocationDocument` beside its keys. */
export const REVOCATIONS_CLAIM = 'revocations';

/** Accounts are named by `revocationDigest`. */
export interface RevocationDocument {
  /** The deactivated accounts. Officers are listed for ever, and other users while they may still hold a token. */
  readonly ended: readonly string[];
  /** When an account was recovered, in seconds since 1970. Sign-ins up to that second no longer count. */
  readonly recovered: Readonly<Record<string, number>>;
}

export const revocationDigest = (userId: string): string => createHash('sha256').update(userId).digest('hex');

/**
 * How long the revocation list is cached. Including the issuer's own cache and the request time, a revocation takes effect within five
 * seconds.
 */
const FRESH_MS = 2_000;
const TIMEOUT_MS = 1_500;

/** The accounts whose tokens one issuer has revoked. The list is fetched on demand if the cached copy is older than two seconds. */
export class Revocations {
  private readonly logger = new Logger('Identity');
  private readonly address: URL;
  private ended: ReadonlySet<string> = new Set();
  private recovered: ReadonlyMap<string, number> = new Map();
  private reading: Promise<void> | undefined;
  private readAt = -Infinity;
  private isUnreachable = false;

  constructor({ issuer, jwksUri }: Pick<OidcIssuer, 'issuer' | 'jwksUri'>) {
    this.address = new URL('revocations', jwksUri ?? `${issuer.replace(/\/$/, '')}/`);
  }

  async includes({ userId, authenticatedAt }: Pick<Caller, 'userId' | 'authenticatedAt'>): Promise<boolean> {
    await this.refresh();
    if (this.ended.size === 0 && this.recovered.size === 0) return false;
    const digest = revocationDigest(userId);
    return this.ended.has(digest) || (authenticatedAt ?? 0) <= (this.recovered.get(digest) ?? -1);
  }

  async endedAccounts(): Promise<readonly string[]> {
    await this.refresh();
    return [...this.ended];
  }

  /** While the issuer is unreachable, the last list applies and no request waits. An officer must still be able to stop a return. */
  private async refresh(): Promise<void> {
    if (performance.now() - this.readAt < FRESH_MS) return;
    this.reading ??= this.read().finally(() => (this.reading = undefined));
    if (!this.isUnreachable) await this.reading;
  }

  private async read(): Promise<void> {
    const startedAt = performance.now();
    try {
      const response = await fetch(this.address, { signal: AbortSignal.timeout(TIMEOUT_MS), redirect: 'error' });
      if (!response.ok) throw new Error(`the issuer answered ${String(response.status)}`);
      const { ended, recovered } = (await response.json()) as RevocationDocument;
      [this.recovered, this.ended] = [new Map(Object.entries(recovered)), new Set(ended)];
      this.isUnreachable = false;
    } catch (error) {
      if (!this.isUnreachable)
        this.logger.warn({ err: error, address: this.address.href }, 'revoked accounts cannot be read; the last list applies');
      this.isUnreachable = true;
    }
    this.readAt = startedAt;
  }
}
