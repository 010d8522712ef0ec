import { Injectable } from '@nestjs/common';
import { isTokensFault } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import { createRemoteJWKSet, jwtVerify } from 'jose';
import type { JWTPayload, JWTVerifyGetKey } from 'jose';
import type { Ended } from '../session/session.service.js';
import { issuerIsAway, SignInIssuers } from './issuers.client.js';
import type { SignInIssuer } from './issuers.client.js';

const EVENT = 'http://schemas.openid.net/event/backchannel-logout';
const ALGORITHMS = ['RS256', 'ES256', 'EdDSA', 'Ed25519'];
const MAX_AGE = '5m';
/** Issuers may leave the type out, or name the general one; a token of another type is none for us. */
const TYPES = new Set([undefined, 'jwt', 'logout+jwt']);

/** Reads logout tokens as OpenID Connect Back-Channel Logout 1.0, 2.6 asks for it. */
@Injectable()
export class LogoutTokens {
  private readonly keys = new Map<string, JWTVerifyGetKey>();

  constructor(private readonly issuers: SignInIssuers) {}

  async read(issuer: SignInIssuer, token: string): Promise<Ended> {
    const keys = await this.keysOf(issuer);
    let claims: JWTPayload;
    let type: string | undefined;
    try {
      const options = { issuer: issuer.issuer, audience: issuer.signIn.clientId, algorithms: ALGORITHMS, maxTokenAge: MAX_AGE };
      ({
        payload: claims,
        protectedHeader: { typ: type },
      } = await jwtVerify(token, keys, { ...options, requiredClaims: ['jti'] }));
    } catch (cause) {
      // Keys out of reach say nothing of the token, and an issuer sends again only what failed for now (2.5).
      throw isTokensFault(cause) ? Object.assign(logoutRefused(), { cause }) : issuerIsAway(cause);
    }
    const { events, nonce, sid, sub } = claims;
    const isLogout = typeof events === 'object' && events !== null && Object.hasOwn(events, EVENT);
    // With a nonce it would be an id token, which browsers get to see.
    if (!isLogout || nonce !== undefined || !TYPES.has(type?.toLowerCase())) throw logoutRefused();
    if (typeof sid === 'string') return { sid };
    if (typeof sub === 'string') return { sub };
    throw logoutRefused();
  }

  private async keysOf(issuer: SignInIssuer): Promise<JWTVerifyGetKey> {
    const known = this.keys.get(issuer.issuer);
    if (known !== undefined) return known;
    const { jwks_uri: address } = (await this.issuers.configuration(issuer)).serverMetadata();
    const keys = createRemoteJWKSet(new URL(issuer.jwksUri ?? address ?? ''));
    this.keys.set(issuer.issuer, keys);
    return keys;
  }
}

export const logoutRefused = (): Problem => new Problem('logout-token-refused', 400, 'This is no logout token of this issuer for us.');
