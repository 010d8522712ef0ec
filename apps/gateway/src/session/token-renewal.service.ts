import { Injectable, Logger } from '@nestjs/common';
import { TokenVerifier } from '@safeguard/identity';
import { Clock, Problem } from '@safeguard/platform';
import { setTimeout as pause } from 'node:timers/promises';
import * as oidc from 'openid-client';
import { sessionEnded, Sessions } from './session.service.js';
import type { OpenSession, Tokens } from './session.service.js';
import { issuerErrorOf } from './issuer-error.js';
import { SignInIssuers } from './issuers.client.js';

/** A token is renewed this long before it expires, so that requests need not wait. */
const AHEAD_MS = 60_000;
/**
 * The lease lasts longer than discovery, the token grant and fetching the keys together, because an issuer treats a reused refresh token as
 * theft.
 */
const LEASE_MS = 30_000;
const WAIT_MS = 10_000;
const POLL_MS = 250;
/** The token lifetime that is assumed if the issuer does not state one. */
const SHORT_LIFE_MS = 60_000;
/**
 * Tokens are renewed at least this often, because only a renewal reveals that an account was closed, and Entra ID's tokens last up to 90
 * minutes.
 */
const RENEW_WITHIN_MS = 600_000;
/** The issuer's error codes that only a new sign-in can resolve. Any other error counts as an outage. */
const REFUSALS: readonly string[] = ['invalid_grant', 'interaction_required', 'consent_required', 'login_required'];

/** Returns when a session must stop using its access token. */
export function usableUntil(now: Date, lifeSeconds: number | undefined, { refreshToken }: Tokens): Date {
  const lifeMs = lifeSeconds === undefined ? SHORT_LIFE_MS : lifeSeconds * 1_000;
  return new Date(now.getTime() + (refreshToken === undefined ? lifeMs : Math.min(lifeMs, RENEW_WITHIN_MS)));
}

/** Keeps a session's access token valid with its refresh token, for as long as the session lasts. */
@Injectable()
export class TokenRenewal {
  private readonly logger = new Logger('TokenRenewal');

  constructor(
    private readonly sessions: Sessions,
    private readonly issuers: SignInIssuers,
    private readonly tokens: TokenVerifier,
    private readonly clock: Clock,
  ) {}

  /** Returns a valid access token. Throws 401 if the issuer gives no more tokens, and 503 if it does not respond. */
  async accessTokenOf(session: OpenSession): Promise<string> {
    const { accessToken, refreshToken } = session.tokens;
    const left = this.msLeft(session);
    if (left > 0 && (await this.tokens.isRevokedToken(accessToken))) return this.end(session);
    if (left > AHEAD_MS || (left > 0 && refreshToken === undefined)) return accessToken;
    // Reloads the session, because the previous lease holder may have stored a new refresh token.
    if (await this.sessions.claimRefresh(session, LEASE_MS)) return this.renew(await this.sessions.load(session.secret));
    return left > 0 ? accessToken : this.waitForRenewal(session);
  }

  private msLeft({ tokenExpiresAt }: OpenSession): number {
    return tokenExpiresAt.getTime() - this.clock.now().getTime();
  }

  private async renew(session: OpenSession): Promise<string> {
    const { accessToken, refreshToken } = session.tokens;
    const issuer = this.issuers.byUrl(session.issuer);
    if (refreshToken === undefined || issuer === undefined) return this.end(session);
    let next: string | undefined;
    try {
      const answer = await oidc.refreshTokenGrant(await this.issuers.forRenewal(issuer), refreshToken);
      next = answer.refresh_token;
      const caller = await this.tokens.verify(answer.access_token);
      if (caller.userId !== session.userId) return await this.end(session);
      const renewed = { accessToken: answer.access_token, refreshToken: next ?? refreshToken };
      await this.sessions.storeTokens(session, renewed, usableUntil(this.clock.now(), answer.expires_in, renewed), caller);
      return renewed.accessToken;
    } catch (error) {
      // The issuer refused, because the account is closed, or the user signed out or must authenticate or consent again.
      const isRefused = error instanceof oidc.ResponseBodyError && REFUSALS.includes(error.error);
      if (isRefused || (error instanceof Problem && error.status === 401)) return this.end(session);
      // Stores any new refresh token even though the access token could not be verified, because the old refresh token is then used up.
      if (next === undefined) await this.sessions.releaseRefresh(session);
      else await this.sessions.storeTokens(session, { accessToken, refreshToken: next }, session.tokenExpiresAt, session);
      this.logger.warn({ err: error, issuerError: issuerErrorOf(error) }, 'an issuer does not renew a token now');
      if (this.msLeft(session) > 0) return accessToken;
      throw new Problem('service-unavailable', 503, 'Your sign-in cannot be renewed now. Try again later.');
    }
  }

  private async end(session: OpenSession): Promise<never> {
    await this.sessions.end(session, 'renewal');
    throw sessionEnded();
  }

  /** Polls for a limited time until the lease holder has renewed the token. */
  private async waitForRenewal({ secret }: OpenSession): Promise<string> {
    for (let waited = 0; waited < WAIT_MS; waited += POLL_MS) {
      await pause(POLL_MS);
      const session = await this.sessions.load(secret);
      if (this.msLeft(session) > 0) return session.tokens.accessToken;
    }
    throw new Problem('service-unavailable', 503, 'Your sign-in cannot be renewed now. Try again later.');
  }
}
