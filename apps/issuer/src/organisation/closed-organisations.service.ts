import { Injectable } from '@nestjs/common';
import { oidcIssuers, speaksFor } from '@safeguard/identity';
import type { OidcIssuer } from '@safeguard/identity';
import { Demonstration } from './demonstration.service.js';
import { IssuerConfig } from '../issuer.config.js';

/** The organisations that have their own user directory. A user invited into such an organisation would be mistaken for its staff. */
@Injectable()
export class ClosedOrganisations {
  private readonly named: ReadonlySet<string>;
  private readonly own: OidcIssuer | undefined;

  constructor(config: IssuerConfig, demonstration: Demonstration) {
    this.own = oidcIssuers(config.OIDC_ISSUERS).find(({ issuer }) => issuer === config.ISSUER_URL);
    this.named = new Set([...(config.ISSUER_CLOSED_ORGANISATIONS?.split(',') ?? []), ...demonstration.closedOrganisations()]);
  }

  /**
   * Whether the organisation is closed to invitations. This includes any organisation for which this issuer's tokens would not be trusted.
   */
  has(organisation: string): boolean {
    return this.named.has(organisation) || (this.own !== undefined && !speaksFor(this.own, organisation));
  }
}
