import { exportJWK, exportSPKI, generateKeyPair, SignJWT } from 'jose';
import type { CryptoKey, JWK, JWTPayload } from 'jose';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** The defects to put into an id token, or into the access token that comes with it. */
export interface TokenForgery {
  readonly id?: JWTPayload;
  readonly access?: JWTPayload;
  readonly signature?: 'none' | 'hmac-of-public-key' | 'foreign-key' | 'unknown-key';
}

const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
const seconds = (): number => Math.floor(Date.now() / 1_000);

/** The algorithm that Keycloak and Entra ID sign with. This project's issuer signs with ES256. */
const ALGORITHM = 'RS256';

/** An issuer with real keys and addresses that returns whatever a test wants. */
export class HostileIssuer {
  forgery: TokenForgery = {};
  /** The nonce of the sign-in in progress, which a valid id token repeats. */
  nonce = '';
  /** The key id under which the issuer publishes its key and signs. */
  kid = 'own';
  /** Paths that answer 503. */
  unavailablePaths: readonly string[] = [];
  /** The currently valid single-use refresh token. Undefined if the issuer issues no refresh tokens. */
  refreshToken: string | undefined;
  lifeSeconds = 600;
  /** The client credentials of the last token request. */
  clientSecret: string | null = null;
  clientAssertion: string | null = null;
  /** The error that the token endpoint returns instead of tokens. */
  refusal: { readonly error: string; readonly error_description: string } | undefined;
  private constructor(
    private readonly server: Server,
    readonly address: string,
    private readonly jwk: JWK,
    private readonly keys: { readonly own: CryptoKey; readonly foreign: CryptoKey; readonly publicPem: string },
  ) {}

  static async start(): Promise<HostileIssuer> {
    const { publicKey, privateKey } = await generateKeyPair(ALGORITHM, { extractable: true });
    const { privateKey: foreign } = await generateKeyPair(ALGORITHM);
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
    const jwk = { ...(await exportJWK(publicKey)), alg: ALGORITHM, use: 'sig' };
    const issuer = new HostileIssuer(server, address, jwk, { own: privateKey, foreign, publicPem: await exportSPKI(publicKey) });
    server.on('request', (request, response) => {
      const { url = '' } = request;
      if (issuer.unavailablePaths.includes(url)) response.writeHead(503).end();
      else
        void text(request)
          .then((form) => issuer.answer(url, new URLSearchParams(form)))
          .then((body) =>
            response.writeHead('error' in body ? 400 : 200, { 'content-type': 'application/json' }).end(JSON.stringify(body)),
          );
    });
    return issuer;
  }

  private async answer(url: string, form: URLSearchParams): Promise<object> {
    if (url === '/jwks') return { keys: [{ ...this.jwk, kid: this.kid }] };
    if (url === '/token') {
      this.clientSecret = form.get('client_secret');
      this.clientAssertion = form.get('client_assertion');
      if (this.refusal !== undefined) return this.refusal;
      if (form.has('refresh_token')) {
        if (form.get('refresh_token') !== this.refreshToken) return { error: 'invalid_grant' };
        this.refreshToken += '+';
      }
      const base = { iss: this.address, sub: 'olga', iat: seconds(), exp: seconds() + this.lifeSeconds, auth_time: seconds(), acr: 'phr' };
      const access = {
        ...base,
        aud: 'safeguard',
        organisation: 'authority-north',
        roles: ['officer'],
        name: 'Olga',
        ...this.forgery.access,
      };
      const idToken = await this.sign({ ...base, aud: 'safeguard-gateway', nonce: this.nonce, ...this.forgery.id }, this.forgery.signature);
      return {
        access_token: await this.sign(access),
        id_token: idToken,
        token_type: 'Bearer',
        expires_in: this.lifeSeconds,
        refresh_token: this.refreshToken,
      };
    }
    return {
      issuer: this.address,
      authorization_endpoint: `${this.address}/auth`,
      token_endpoint: `${this.address}/token`,
      revocation_endpoint: `${this.address}/revoke`,
      end_session_endpoint: `${this.address}/end`,
      jwks_uri: `${this.address}/jwks`,
      id_token_signing_alg_values_supported: [ALGORITHM],
    };
  }

  sign(claims: JWTPayload, signature?: TokenForgery['signature'], header: object = {}): Promise<string> {
    const token = new SignJWT(claims);
    switch (signature) {
      case 'none':
        return Promise.resolve(`${encode({ alg: 'none', kid: this.kid })}.${encode(claims)}.`);
      case 'hmac-of-public-key':
        return token.setProtectedHeader({ alg: 'HS256', kid: this.kid }).sign(Buffer.from(this.keys.publicPem));
      case 'foreign-key':
        return token.setProtectedHeader({ alg: ALGORITHM, kid: this.kid }).sign(this.keys.foreign);
      case 'unknown-key':
        return token.setProtectedHeader({ alg: ALGORITHM, kid: 'other' }).sign(this.keys.own);
      case undefined:
        return token.setProtectedHeader({ alg: ALGORITHM, kid: this.kid, ...header }).sign(this.keys.own);
      default:
        return signature satisfies never;
    }
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }
}
