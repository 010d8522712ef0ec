import { Logger } from '@nestjs/common';
import { SystemClock } from '@safeguard/platform';
import type { Clock } from '@safeguard/platform';
import { createRemoteJWKSet, errors } from 'jose';
import type { JWTVerifyGetKey } from 'jose';
import { setTimeout as pause } from 'node:timers/promises';
import type { OidcIssuer } from './oidc-issuer.js';

const TIMEOUT_MS = 3_000;
/** Keys are fetched again after this time, so that a withdrawn key soon stops working. */
const FRESH_MS = 5 * 60_000;
/** If keys cannot be fetched, they stay usable for this long. An unreachable issuer must not keep an officer from stopping a return. */
const USABLE_MS = 60 * 60_000;
/** The minimum time between two fetches, including failed ones, so that forged tokens cannot overload the issuer. */
const COOLDOWN_MS = 1_000;

async function discoverKeys(issuer: string): Promise<URL> {
  const address = `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
  const response = await fetch(address, { signal: AbortSignal.timeout(TIMEOUT_MS), redirect: 'error' });
  if (!response.ok) throw new Error('the discovery document is not available');
  const document = (await response.json()) as Readonly<Record<string, unknown>>;
  if (document['issuer'] !== issuer || typeof document['jwks_uri'] !== 'string')
    throw new Error('the discovery document is of another issuer');
  return new URL(document['jwks_uri']);
}

/** The signing keys of one issuer. */
export class KeySet {
  private readonly logger = new Logger('Identity');
  private remote: ReturnType<typeof createRemoteJWKSet> | undefined;
  private reading: Promise<JWTVerifyGetKey> | undefined;
  /** When the last fetch began (`triedAt`), and when the last successful one began (`readAt`). */
  private triedAt = -Infinity;
  private readAt = -Infinity;
  private isUnreachable = false;

  constructor(
    private readonly issuer: Pick<OidcIssuer, 'issuer' | 'jwksUri'>,
    private readonly clock: Clock = new SystemClock(),
  ) {}

  /** Reports a key as unknown only after a fetch that began after its token arrived, because the issuer may have just created it. */
  readonly keyOf: JWTVerifyGetKey = async (header, token) => {
    const askedAt = this.now();
    try {
      return await (
        await this.current()
      )(header, token);
    } catch (error) {
      if (!(error instanceof errors.JWKSNoMatchingKey)) throw error;
      const keys = await this.read();
      return (this.readAt < askedAt ? await this.read() : keys)(header, token);
    }
  };

  private async current(): Promise<JWTVerifyGetKey> {
    const age = this.now() - this.readAt;
    if (this.remote === undefined || age >= USABLE_MS) return this.read();
    if (age >= FRESH_MS) {
      const tried = this.read().catch(() => undefined);
      if (!this.isUnreachable) await tried;
    }
    return this.remote;
  }

  private read(): Promise<JWTVerifyGetKey> {
    this.reading ??= this.readAfterCooldown().finally(() => (this.reading = undefined));
    return this.reading;
  }

  private async readAfterCooldown(): Promise<JWTVerifyGetKey> {
    const early = Math.min(COOLDOWN_MS, this.triedAt + COOLDOWN_MS - this.now());
    if (early > 0) await pause(early);
    this.triedAt = this.now();
    const { jwksUri, issuer } = this.issuer;
    try {
      // These options make the library fetch only on `reload`.
      const options = { timeoutDuration: TIMEOUT_MS, cacheMaxAge: Infinity, cooldownDuration: Infinity };
      this.remote ??= createRemoteJWKSet(jwksUri === undefined ? await discoverKeys(issuer) : new URL(jwksUri), options);
      await this.remote.reload();
      this.readAt = this.triedAt;
      this.isUnreachable = false;
      return this.remote;
    } catch (error) {
      this.isUnreachable = true;
      this.logger.warn({ err: error, issuer }, 'the keys of an issuer are out of reach');
      throw error;
    }
  }

  private now(): number {
    return this.clock.now().getTime();
  }
}
