import { Injectable } from '@nestjs/common';
import type { Role } from '@safeguard/contracts';
import { oidcIssuers, speaksFor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IssuerConfig } from '../../issuer.config.js';
import { operatorAccounts, revokeSecondOperator } from './invitation.queries.js';
import { staffRoles } from './staff.config.js';

/** Organisations without a directory, whose officers, monitors and other staff sign in here. */
@Injectable()
export class Staff {
  readonly roles: ReadonlyMap<string, readonly Role[]>;

  constructor(
    private readonly config: IssuerConfig,
    private readonly clock: Clock,
  ) {
    const own = oidcIssuers(config.OIDC_ISSUERS).find(({ issuer }) => issuer === config.ISSUER_URL);
    // Once another issuer is bound to an organisation, this issuer's tokens for it are refused.
    this.roles = new Map([...staffRoles(config.ISSUER_STAFF)].filter(([organisation]) => own && speaksFor(own, organisation)));
  }

  /**
   * Whether this invitation needs no confirmation, because the only operator so far is inviting the second. It then replaces any earlier
   * unused invitation of a second operator. Deactivated operators count, so that deactivating a colleague does not restore this right.
   */
  async appointsSecondOperator(tx: Tx, caller: Caller, roles: readonly Role[]): Promise<boolean> {
    if (!roles.includes('operator')) return false;
    const [first, ...others] = await operatorAccounts(tx);
    if (first === undefined || others.length > 0 || caller.userId !== `${this.config.ISSUER_URL}|${first}`) return false;
    await revokeSecondOperator(tx, caller.userId, this.clock.now());
    return true;
  }
}
