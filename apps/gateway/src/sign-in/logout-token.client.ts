import { Injectable } from '@nestjs/common';
import { isTokenError, KeySet } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import { jwtVerify } from 'jose';
import type { JWTPayload } from 'jose';
import type { IssuerLogout } from '../session/session.service.js';
import { issuerUnavailable } from '../session/issuers.client.js';
import type { SignInIssuer } from '../session/issuers.client.js';

const EVENT = 'http://schemas.openid.net/event/backchannel-logout';
const ALGORITHMS = ['RS256', 'ES256', 'EdDSA', 'Ed25519'];
const MAX_AGE = '5m';
/** The clock tolerance is wider than for access tokens, because rejecting a logout token is final and leaves a session open. */
const CLOCK_TOLERANCE_S = 60;
/**
 * Accepts the logout token type, the generic JWT type or no type, and rejects any other. RFC 7515, 4.1.9 allows the `application/` prefix.
 */
const TYPE = /^(?:application\/)?(?:logout\+)?jwt$/i;

/** Validates logout tokens as OpenID Connect Back-Channel Logout 1.0, 2.6 requires. */
@Injectable()
export class LogoutTokens {
  private readonly keys = new Map<string, KeySet>();

  async read(issuer: SignInIssuer, token: string): Promise<IssuerLogout> {
    const keys = this.keysOf(issuer).keyOf;
    let claims: JWTPayload;
    let type: string | undefined;
    try {
      const options = { issuer: issuer.issuer, audience: issuer.signIn.clientId, algorithms: ALGORITHMS, maxTokenAge: MAX_AGE };
      ({
        payload: claims,
        protectedHeader: { typ: type },
      } = await jwtVerify(token, keys, { ...options, clockTolerance: CLOCK_TOLERANCE_S, requiredClaims: ['jti'] }));
    } catch (cause) {
      // Reports unreachable keys as an outage, not as an invalid token, because an issuer retries only temporary failures (Back-Channel
      // Logout, 2.5).
      throw isTokenError(cause) ? Object.assign(logoutRefused(), { cause }) : issuerUnavailable(cause);
    }
    const { events, nonce, sid, sub } = claims;
    const isLogout = typeof events === 'object' && events !== null && Object.hasOwn(events, EVENT);
    // Rejects a token with a nonce, because it could be an id token, and those are exposed to browsers.
    if (!isLogout || nonce !== undefined || !TYPE.test(type ?? 'jwt')) throw logoutRefused();
    if (typeof sid === 'string') return { sid };
    if (typeof sub === 'string') return { sub };
    throw logoutRefused();
  }

  private keysOf(issuer: SignInIssuer): KeySet {
    const keys = this.keys.get(issuer.issuer) ?? new KeySet(issuer);
    this.keys.set(issuer.issuer, keys);
    return keys;
  }
}

export const logoutRefused = (): Problem =>
  new Problem('logout-token-refused', 400, 'This is not a valid logout token from this identity provider for this client.');
