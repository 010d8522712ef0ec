import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { Provider } from 'oidc-provider';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Demonstration } from '../organisation/demonstration.service.js';
import { IssuerConfig } from '../issuer.config.js';
import { ProviderConfiguration, RESOURCE, SCOPE } from './provider-configuration.service.js';
import { SigningKeys } from './signing-keys.service.js';

/**
 * The OpenID provider (the certified oidc-provider). It is rebuilt when the signing keys change, and keeps all its state in the database.
 */
@Injectable()
export class SignInProvider implements OnModuleInit {
  private readonly logger = new Logger('Provider');
  private built: { readonly provider: Provider; readonly handle: ReturnType<Provider['callback']>; readonly keys: string } | undefined;

  constructor(
    private readonly keys: SigningKeys,
    private readonly configuration: ProviderConfiguration,
    private readonly demonstration: Demonstration,
    private readonly config: IssuerConfig,
  ) {}

  onModuleInit(): Promise<void> {
    return this.renew();
  }

  get current(): Provider {
    if (this.built === undefined) throw new Error('the provider is not built yet');
    return this.built.provider;
  }

  /** Handles a request to one of the provider's own paths. */
  handle(request: IncomingMessage, response: ServerResponse): void {
    void this.built?.handle(request, response);
  }

  async renew(): Promise<void> {
    const jwks = await this.keys.current();
    const keys = jwks.map(({ kid }) => kid).join(' ');
    if (this.built?.keys === keys) return;
    const provider = new Provider(this.config.ISSUER_URL, await this.configuration.build(jwks));
    // `asPublic` sets the public address in the forwarding headers of every request.
    provider.proxy = true;
    provider.on('server_error', (_ctx, error) => {
      this.logger.error({ err: error }, 'a sign-in request failed');
    });
    // Replaces Koa's default error handler, which bypasses the logger whenever a client drops a connection.
    provider.onerror = (error) => {
      this.logger.warn({ err: error }, 'a sign-in request was not answered');
    };
    this.demonstration.registerGrant(provider, { resource: RESOURCE, scope: SCOPE, server: this.configuration.api });
    this.built = { provider, handle: provider.callback(), keys };
  }
}
