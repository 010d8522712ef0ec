import { domainToASCII } from 'node:url';
import type { OidcIssuer } from './oidc-issuer.js';

/** The directories behind the issuers, by the mail of their people. */
export class Directories {
  private readonly domains: readonly string[];

  constructor(issuers: readonly OidcIssuer[]) {
    this.domains = issuers.flatMap(({ mailDomains = [] }) => mailDomains);
  }

  /** Whether an address belongs to somebody who can sign in: then no link takes the place of their account. */
  have(address: string): boolean {
    const written = address.slice(address.lastIndexOf('@') + 1);
    // As mail reads it (UTS 46): a letter to `ⓜinistry.example` arrives at `ministry.example`.
    const domain = (domainToASCII(written) || written.toLowerCase()).replace(/\.$/, '');
    return this.domains.some((each) => domain === each || domain.endsWith(`.${each}`));
  }
}
