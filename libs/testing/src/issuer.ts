import { DEMO_USERS, oidcIssuers } from '@safeguard/identity';
import type { DemoUserName, OidcIssuer } from '@safeguard/identity';
import { exportJWK, exportSPKI, generateKeyPair, SignJWT } from 'jose';
import type { CryptoKey, JWTPayload } from 'jose';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';

const AUDIENCE = 'safeguard';

export interface TestUser {
  readonly sub: string;
  readonly organisation: string;
  readonly roles: readonly string[];
  readonly name?: string;
  /** Further claims, such as `email`. */
  readonly claims?: JWTPayload;
}

/** What a forged token changes. Everything else is as in a valid token. */
export interface Forgery {
  readonly claims?: JWTPayload;
  /** Seconds from now, negative = in the past. */
  readonly expiresIn?: number;
  readonly notBeforeIn?: number;
  readonly kid?: string;
  readonly without?: readonly string[];
  /** The signature is `none`, or uses the public key's PEM as an HMAC secret, or uses a foreign key under our key id. */
  readonly signature?: 'none' | 'hmac-of-public-key' | 'foreign-key';
}

export interface TestIssuer {
  readonly issuers: OidcIssuer[];
  token(user: DemoUserName | TestUser): Promise<string>;
  forgedToken(user: DemoUserName | TestUser, forgery: Forgery): Promise<string>;
  /** Stops serving keys, like an unreachable issuer. */
  goAway(): Promise<void>;
  close(): Promise<void>;
}

const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

/**
 * An issuer inside the test process, with real keys and a real JWKS URL on loopback, but no sign-in. Keycloak and Entra ID sign with RS256.
 */
export async function testIssuer(algorithm: 'ES256' | 'RS256' = 'ES256'): Promise<TestIssuer> {
  const { publicKey, privateKey } = await generateKeyPair(algorithm, { extractable: true });
  const foreign = await generateKeyPair(algorithm);
  const jwk = { ...(await exportJWK(publicKey)), kid: 'test-1', alg: algorithm, use: 'sig' };
  const server = createServer((_request, response) => {
    response.setHeader('content-type', 'application/json').end(JSON.stringify({ keys: [jwk] }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const issuer = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;

  const claimsOf = (user: DemoUserName | TestUser, forgery: Forgery): JWTPayload => {
    const { sub, organisation, roles, name } = typeof user === 'string' ? { ...DEMO_USERS[user] } : user;
    const now = Math.floor(Date.now() / 1000);
    const claims: JWTPayload = {
      iss: issuer,
      aud: AUDIENCE,
      sub,
      organisation,
      roles,
      ...(name === undefined ? {} : { name }),
      iat: now,
      auth_time: now,
      exp: now + (forgery.expiresIn ?? 3600),
      ...(forgery.notBeforeIn === undefined ? {} : { nbf: now + forgery.notBeforeIn }),
      ...(typeof user === 'string' ? {} : user.claims),
      ...forgery.claims,
    };
    return Object.fromEntries(Object.entries(claims).filter(([claim]) => !(forgery.without ?? []).includes(claim)));
  };
  const sign = (claims: JWTPayload, key: CryptoKey | Uint8Array, alg: string, kid: string): Promise<string> =>
    new SignJWT(claims).setProtectedHeader({ alg, kid, typ: 'at+jwt' }).sign(key);

  const forgedToken = async (user: DemoUserName | TestUser, forgery: Forgery): Promise<string> => {
    const claims = claimsOf(user, forgery);
    const kid = forgery.kid ?? jwk.kid;
    switch (forgery.signature) {
      case 'none':
        return `${encode({ alg: 'none', kid })}.${encode(claims)}.`;
      case 'hmac-of-public-key':
        return sign(claims, Buffer.from(await exportSPKI(publicKey)), 'HS256', kid);
      case 'foreign-key':
        return sign(claims, foreign.privateKey, algorithm, kid);
      default:
        return sign(claims, privateKey, algorithm, kid);
    }
  };
  // Caches tokens, because signing and verifying take longer than many requests. Within one second the claims are identical.
  const signed = new Map<string, Promise<string>>();
  const token = (user: DemoUserName | TestUser): Promise<string> => {
    const claimsJson = JSON.stringify(claimsOf(user, {}));
    const kept = signed.get(claimsJson) ?? forgedToken(user, {});
    signed.set(claimsJson, kept);
    return kept;
  };
  return {
    issuers: oidcIssuers(JSON.stringify([{ issuer, audience: AUDIENCE, jwksUri: `${issuer}/jwks` }])),
    token,
    forgedToken,
    goAway: () => stop(server),
    close: () => stop(server),
  };
}

function stop(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.closeAllConnections();
    server.close(() => {
      resolve();
    });
  });
}
