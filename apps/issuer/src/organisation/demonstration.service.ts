import { Injectable } from '@nestjs/common';
import { DEMO_MACHINES, DEMO_USERS } from '@safeguard/identity';
import type { DemoUser } from '@safeguard/identity';
import { errors } from 'oidc-provider';
import type { ClientMetadata } from 'oidc-provider';
import type { Provider, ResourceServer } from 'oidc-provider';
import { isStaffRole } from './may-invite.js';
import { IssuerConfig } from '../issuer.config.js';
import { loadOrCreateKey, publicPart } from './machine-key.store.js';

export const DEMO_USER_GRANT = 'urn:safeguard:demo-user';

/** The secrets of the demonstration's machine clients are public by design. */
export const demoSecretOf = (clientId: string): string => `demo-secret-of-${clientId}`;

const LOOPBACK_HOST = /^(?:localhost|.+\.localhost|127(?:\.\d+){3}|\[::1\])$/;

/** The invented users and machine clients of the demonstration. There are none while it is switched off, which is the default. */
@Injectable()
export class Demonstration {
  readonly isOn: boolean;

  constructor(private readonly config: IssuerConfig) {
    this.isOn = config.ISSUER_DEMONSTRATION === 'true';
    // Anybody who can reach the demonstration can sign in as any user, including monitors, so it must stay on localhost.
    if (this.isOn && !LOOPBACK_HOST.test(new URL(config.ISSUER_URL).hostname))
      throw new Error('ISSUER_DEMONSTRATION signs anybody in as anybody: ISSUER_URL must then be localhost, or leave it out');
  }

  users(): readonly DemoUser[] {
    return this.isOn ? Object.values(DEMO_USERS) : [];
  }

  user(sub: unknown): DemoUser | undefined {
    return this.isOn && typeof sub === 'string' && Object.hasOwn(DEMO_USERS, sub) ? DEMO_USERS[sub as keyof typeof DEMO_USERS] : undefined;
  }

  /** Returns the demonstration's authorities and offices, into which no user can be invited. */
  closedOrganisations(): string[] {
    return this.users().flatMap(({ organisation, roles }) => (roles.some(isStaffRole) ? [organisation] : []));
  }

  machineClaims(clientId: string | undefined): Record<string, unknown> {
    const machine = this.isOn ? DEMO_MACHINES.find((each) => each.clientId === clientId) : undefined;
    return machine === undefined ? {} : { organisation: machine.organisation, roles: machine.roles, name: machine.clientId, machine: true };
  }

  async clients(): Promise<ClientMetadata[]> {
    if (!this.isOn) return [];
    const machineKey = publicPart(await loadOrCreateKey(this.config.ISSUER_DEMONSTRATION_KEY_FILE));
    return [
      {
        client_id: 'safeguard-cli',
        token_endpoint_auth_method: 'none',
        grant_types: [DEMO_USER_GRANT],
        response_types: [],
        redirect_uris: [],
      },
      ...DEMO_MACHINES.map(({ clientId, hasKey }) => ({
        client_id: clientId,
        ...(hasKey === true
          ? {
              jwks: { keys: [machineKey] },
              token_endpoint_auth_method: 'private_key_jwt' as const,
              token_endpoint_auth_signing_alg: 'ES256' as const,
            }
          : { client_secret: demoSecretOf(clientId), token_endpoint_auth_method: 'client_secret_basic' as const }),
        grant_types: ['client_credentials'],
        response_types: [],
        redirect_uris: [],
      })),
    ];
  }

  /**
   * Registers a grant that issues a demo user's token by name:
   * `grant_type=urn:safeguard:demo-user&client_id=safeguard-cli&user=olga.officer`.
   */
  registerGrant(provider: Provider, api: { readonly resource: string; readonly scope: string; readonly server: ResourceServer }): void {
    if (!this.isOn) return;
    provider.registerGrantType(
      DEMO_USER_GRANT,
      async (ctx) => {
        const { client, params } = ctx.oidc;
        const user = this.user(params['user']);
        if (user === undefined) throw new errors.InvalidGrant('there is no such demo user');
        const grant = new provider.Grant({ clientId: client.clientId, accountId: user.sub });
        grant.addResourceScope(api.resource, api.scope);
        const token = new provider.AccessToken({
          accountId: user.sub,
          client,
          grantId: await grant.save(),
          gty: DEMO_USER_GRANT,
          scope: api.scope,
          claims: {},
        });
        token.resourceServer = new provider.ResourceServer(api.resource, { ...api.server, scope: api.scope });
        ctx.body = { access_token: await token.save(), expires_in: token.expiration, token_type: token.tokenType, scope: api.scope };
      },
      ['user'],
    );
  }
}
