import { domainToASCII } from 'node:url';
import type { OidcIssuer } from './oidc-issuer.js';

/** The issuers' user directories, recognised by their mail domains. */
export class Directories {
  private readonly domains: readonly string[];

  constructor(issuers: readonly OidcIssuer[]) {
    this.domains = issuers.flatMap(({ mailDomains = [] }) => mailDomains);
  }

  /** Whether an address belongs to a user who can sign in. Such a user must use their account instead of a link. */
  includesAddress(address: string): boolean {
    const written = address.slice(address.lastIndexOf('@') + 1);
    // Normalises the domain as mail does (UTS 46). A letter to `ⓜinistry.example` arrives at `ministry.example`.
    const domain = (domainToASCII(written) || written.toLowerCase()).replace(/\.$/, '');
    return this.domains.some((each) => domain === each || domain.endsWith(`.${each}`));
  }
}
