import { Injectable } from '@nestjs/common';
import { oidcIssuers, REVOCATIONS_CLAIM, SCOPES } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Clock, ConfigError, KeyFileCipher } from '@safeguard/platform';
import type { JWK } from 'jose';
import { readFile } from 'node:fs/promises';
import { errors } from 'oidc-provider';
import type { ClientMetadata, Configuration, KoaContextWithOIDC, Provider, ResourceServer } from 'oidc-provider';
import type { Account } from '../account/account.js';
import { Accounts } from '../account/accounts.service.js';
import { newSecret } from '../credential/secrets.js';
import { DEMO_USER_GRANT, Demonstration } from '../organisation/demonstration.service.js';
import { IssuerConfig } from '../issuer.config.js';
import { Pages } from '../page/pages.service.js';
import { ACR } from './acr.js';
import { Systems } from '../organisation/systems.service.js';
import { ProviderRecords, SESSION_S } from './provider-records.store.js';

export const RESOURCE = 'urn:safeguard:api';
export const SCOPE = 'api';

/** Builds this issuer's configuration for oidc-provider. */
@Injectable()
export class ProviderConfiguration {
  constructor(
    private readonly config: IssuerConfig,
    private readonly accounts: Accounts,
    private readonly demonstration: Demonstration,
    private readonly systems: Systems,
    private readonly pages: Pages,
    private readonly cipher: KeyFileCipher,
    private readonly clock: Clock,
    private readonly transactions: Transactions,
  ) {}

  /** The API for which access tokens are issued. */
  get api(): ResourceServer {
    return {
      scope: Object.keys(SCOPES).join(' '),
      audience: this.config.ISSUER_AUDIENCE,
      accessTokenFormat: 'jwt',
      accessTokenTTL: this.config.ISSUER_TOKEN_SECONDS,
      jwt: { sign: { alg: 'ES256' } },
    };
  }

  async build(keys: readonly JWK[]): Promise<Configuration> {
    const { ISSUER_TOKEN_SECONDS: tokenSeconds } = this.config;
    return {
      adapter: (model: string) => new ProviderRecords(model, this.transactions, this.cipher, this.clock, this.accounts),
      clients: [await this.gateway(), ...this.systems.clients(), ...(await this.demonstration.clients())],
      jwks: { keys: [...keys] },
      cookies: this.cookies(),
      clientDefaults: { id_token_signed_response_alg: 'ES256' },
      enabledJWA: { idTokenSigningAlgValues: ['ES256'], clientAuthSigningAlgValues: ['ES256'] },
      acrValues: [ACR.passkey, ACR.oneTimeCode, ...(this.demonstration.isOn ? [ACR.demonstration] : [])],
      pkce: { required: () => true },
      scopes: ['openid', 'profile'],
      claims: { openid: ['sub'], profile: ['name'] },
      responseTypes: ['code'],
      ttl: {
        AccessToken: tokenSeconds,
        AuthorizationCode: 60,
        ClientCredentials: tokenSeconds,
        Session: SESSION_S,
        Interaction: 900,
        Grant: SESSION_S,
        IdToken: 3_600,
        RefreshToken: SESSION_S,
      },
      issueRefreshToken: (_ctx, client) => client.grantTypeAllowed('refresh_token'),
      // By default, the library rotates refresh tokens only for clients without a secret.
      rotateRefreshToken: true,
      // Uses the standard fetch, because the library's fetch rejects loopback and private addresses. The only outgoing call goes to the
      // gateway.
      fetch: (url, options) => fetch(url, Object.assign({ ...options }, { dispatcher: undefined }) as object),
      features: {
        rpInitiatedLogout: {
          enabled: true,
          logoutSource: (ctx, form) => this.show(ctx, this.pages.signOut(ctx.req, form)),
          postLogoutSuccessSource: (ctx) => this.show(ctx, this.pages.signedOut(ctx.req)),
        },
        backchannelLogout: { enabled: true },
        revocation: { enabled: true },
        userinfo: { enabled: false },
        devInteractions: { enabled: false },
        clientCredentials: { enabled: this.demonstration.isOn || this.systems.clients().length > 0 },
        resourceIndicators: {
          enabled: true,
          defaultResource: () => RESOURCE,
          useGrantedResource: () => true,
          getResourceServerInfo: (_ctx, resource) => {
            if (resource !== RESOURCE) throw new errors.InvalidTarget('unknown resource');
            return this.api;
          },
        },
      },
      interactions: { url: (_ctx, interaction) => `/sign-in/${interaction.uid}` },
      renderError: (ctx) => this.show(ctx, this.pages.signInOver(ctx.req)),
      findAccount: async (_ctx, sub) => {
        const claims = await this.claimsOf(sub);
        return claims === undefined ? undefined : { accountId: sub, claims: () => ({ sub, name: claims.name }) };
      },
      extraTokenClaims: async (ctx, token) => ({
        ...((await this.claimsOf('accountId' in token ? token.accountId : undefined)) ?? this.machineClaims(token.clientId, token.scope)),
        ...signInOf(ctx, token, this.clock.now()),
        [REVOCATIONS_CLAIM]: true,
      }),
      loadExistingGrant: grantOwnApi,
    };
  }

  /** Claims are read for every token, so that a removed role or an ended account takes effect at the next renewal. */
  private async claimsOf(sub: string | undefined): Promise<{ name: string; organisation: string; roles: readonly string[] } | undefined> {
    if (sub === undefined) return undefined;
    const user: Pick<Account, 'name' | 'organisation' | 'roles' | 'mailbox'> | undefined =
      this.demonstration.user(sub) ?? (await this.accounts.findActive(sub));
    return user && { name: user.name, organisation: user.organisation, roles: user.roles, ...user.mailbox };
  }

  private machineClaims(clientId: string | undefined, scope: string | undefined): Record<string, unknown> {
    return { ...this.demonstration.machineClaims(clientId), ...this.systems.claimsOf(clientId, scope) };
  }

  private async gateway(): Promise<ClientMetadata> {
    const { redirectUris, ISSUER_BACK_CHANNEL_LOGOUT_URI: logoutUri } = this.config;
    const secret = await this.gatewaySecret();
    return {
      client_id: 'safeguard-gateway',
      application_type: 'web',
      ...(secret === undefined
        ? { token_endpoint_auth_method: 'none' }
        : { token_endpoint_auth_method: 'client_secret_post', client_secret: secret }),
      grant_types: ['authorization_code', 'refresh_token'],
      response_types: ['code'],
      redirect_uris: redirectUris,
      post_logout_redirect_uris: redirectUris.map((uri) => new URL('/', uri).href),
      ...(logoutUri === undefined ? {} : { backchannel_logout_uri: logoutUri, backchannel_logout_session_required: true }),
    };
  }

  /**
   * Reads the gateway's client secret. Without it, anybody with a browser's cookie could get tokens by bypassing the gateway, and only the
   * gateway knows who has signed out everywhere.
   */
  private async gatewaySecret(): Promise<string | undefined> {
    const { ISSUER_CLIENT_SECRET_FILE: file, ISSUER_URL: own, OIDC_ISSUERS: trusted } = this.config;
    if (file !== undefined) return (await readFile(file, 'utf8')).trim();
    if (this.demonstration.isOn) return undefined;
    if (oidcIssuers(trusted).some(({ issuer, signIn }) => issuer === own && signIn !== undefined))
      throw new ConfigError(['ISSUER_CLIENT_SECRET_FILE must hold the secret that the gateway has in signIn.clientSecretFile']);
    // No user is meant to sign in here, so a random, unknown secret is used.
    return newSecret();
  }

  /** Over HTTPS, each cookie is Secure and, where its path allows, restricted to this host. */
  private cookies(): NonNullable<Configuration['cookies']> {
    const isSecure = this.config.ISSUER_URL.startsWith('https:');
    const [host, secure] = isSecure ? ['__Host-', '__Secure-'] : ['', ''];
    const options = { signed: true, httpOnly: true, sameSite: 'lax', secure: isSecure } as const;
    return {
      keys: this.cipher.keysFor('cookies').map((key) => Buffer.from(key).toString('base64url')),
      names: { session: `${host}issuer-session`, interaction: `${secure}issuer-sign-in`, resume: `${secure}issuer-resume` },
      long: options,
      short: options,
    };
  }

  private show(ctx: KoaContextWithOIDC, page: string): void {
    ctx.type = 'html';
    ctx.body = page;
  }
}

/** Returns when and how the token's user signed in, as carried by the code or refresh token (RFC 9068, 2.2.1). */
function signInOf(ctx: KoaContextWithOIDC, token: object, now: Date): Record<string, unknown> {
  // In the demonstration, naming a user is the whole sign-in, and it happens now.
  if ('gty' in token && token.gty === DEMO_USER_GRANT) return { auth_time: Math.floor(now.getTime() / 1_000), acr: ACR.demonstration };
  const { AuthorizationCode: code, RefreshToken: refresh } = ctx.oidc.entities;
  const source = code ?? refresh;
  return source?.authTime === undefined ? {} : { auth_time: source.authTime, acr: source.acr };
}

/** Grants access without a consent page, because the only browser client is this installation's own gateway. */
async function grantOwnApi(ctx: KoaContextWithOIDC): Promise<InstanceType<Provider['Grant']> | undefined> {
  const { client, session, provider } = ctx.oidc;
  if (client === undefined || session?.accountId === undefined) return undefined;
  // Reuses the existing grant unless this is a new sign-in, whose session lasts longer. A new grant voids the gateway's refresh token, and
  // any page can link here.
  const grantId = ctx.oidc.result?.login === undefined ? session.grantIdFor(client.clientId) : undefined;
  const given = grantId === undefined ? undefined : await provider.Grant.find(grantId);
  if (given !== undefined) return given;
  const grant = new provider.Grant({ clientId: client.clientId, accountId: session.accountId });
  grant.addOIDCScope('openid profile');
  grant.addResourceScope(RESOURCE, SCOPE);
  await grant.save();
  return grant;
}
