import { Injectable, Logger } from '@nestjs/common';
import type { BrowserSignIn, OidcIssuer } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import * as oidc from 'openid-client';
import { clientAuthentication } from './client-authentication.client.js';

const TIMEOUT_S = 5;

/** An issuer at which people sign in through the gateway. */
export type SignInIssuer = OidcIssuer & { readonly signIn: BrowserSignIn };

const hasSignIn = (issuer: OidcIssuer): issuer is SignInIssuer => issuer.signIn !== undefined;

function plainHttpFor(issuer: string): ((configuration: oidc.Configuration) => void)[] {
  // oxlint-disable-next-line typescript/no-deprecated -- not deprecated, only marked; http is for an issuer on loopback
  return new URL(issuer).protocol === 'http:' ? [oidc.allowInsecureRequests] : [];
}

/** Reads the credential file on every use, so that sign-in, renewal and sign-out switch to a new secret together. */
function currentAuthentication(signIn: BrowserSignIn): oidc.ClientAuth {
  // oxlint-disable-next-line typescript/no-misused-promises -- typed as void, but awaited: PrivateKeyJwt is asynchronous too
  return (...request) => clientAuthentication(signIn).then((authenticate) => authenticate(...request));
}

/** Holds the openid-client configuration of each sign-in issuer, discovered once. */
@Injectable()
export class SignInIssuers {
  private readonly logger = new Logger('SignIn');
  private readonly issuers: readonly SignInIssuer[];
  private readonly configurations = new Map<string, Promise<oidc.Configuration>>();

  constructor(issuers: readonly OidcIssuer[]) {
    this.issuers = issuers.filter(hasSignIn);
  }

  all(): readonly SignInIssuer[] {
    return this.issuers;
  }

  /** Returns the issuer with this id, or throws 404. */
  byId(id: string): SignInIssuer {
    const issuer = this.issuers.find(({ signIn }) => signIn.id === id);
    if (issuer === undefined) throw new Problem('not-found', 404, 'There is no such identity provider.');
    return issuer;
  }

  byUrl(url: string): SignInIssuer | undefined {
    return this.issuers.find(({ issuer }) => issuer === url);
  }

  /** Returns the issuer's configuration. A failed discovery is retried on the next call. */
  configuration(issuer: SignInIssuer): Promise<oidc.Configuration> {
    const known = this.configurations.get(issuer.issuer);
    if (known !== undefined) return known;
    const configuration = this.discover(issuer).catch((cause: unknown) => {
      this.configurations.delete(issuer.issuer);
      this.logger.warn({ err: cause, issuer: issuer.signIn.id }, 'the discovery document or the client credential cannot be read');
      throw issuerUnavailable(cause);
    });
    this.configurations.set(issuer.issuer, configuration);
    return configuration;
  }

  /**
   * Returns the configuration without the id token signature check. A renewal does not use that token, and a check that failed for lack of
   * keys would lose the new refresh token.
   */
  async forRenewal(issuer: SignInIssuer): Promise<oidc.Configuration> {
    const { signIn } = issuer;
    const server = (await this.configuration(issuer)).serverMetadata() as oidc.ServerMetadata;
    const configuration = new oidc.Configuration(server, signIn.clientId, undefined, currentAuthentication(signIn));
    configuration.timeout = TIMEOUT_S;
    for (const allow of plainHttpFor(issuer.issuer)) allow(configuration);
    return configuration;
  }

  private async discover({ issuer, signIn }: SignInIssuer): Promise<oidc.Configuration> {
    // Detects an unusable credential file before any user is sent to the issuer.
    await clientAuthentication(signIn);
    return oidc.discovery(new URL(issuer), signIn.clientId, undefined, currentAuthentication(signIn), {
      timeout: TIMEOUT_S,
      execute: [...plainHttpFor(issuer), oidc.enableNonRepudiationChecks],
    });
  }
}

export function issuerUnavailable(cause: unknown): Problem {
  return Object.assign(new Problem('service-unavailable', 503, 'Your identity provider is not responding. Try again later.'), { cause });
}
