import { errors } from 'jose';
import type { OidcIssuer } from './oidc-issuer.js';

export const TOKEN_EXPIRED = 'the token has expired; if it is new, compare the clocks of issuer and server';

/** Explains why jose refused a token, and what to check. Includes nothing from the token, which anybody can forge. */
export function refusalOf(error: unknown, { audience }: OidcIssuer): string {
  if (error instanceof errors.JWTExpired) return TOKEN_EXPIRED;
  if (error instanceof errors.JWTClaimValidationFailed) {
    if (error.claim === 'aud') return `the claim aud does not name ${audience}; add it at the issuer, or correct audience in OIDC_ISSUERS`;
    if (error.claim === 'nbf') return 'the token is not valid yet; compare the clocks of issuer and server';
    return `the claim ${error.claim} is missing or malformed`;
  }
  if (error instanceof errors.JOSEAlgNotAllowed) return 'the token is not signed with RS256, ES256 or EdDSA; change that at the issuer';
  return 'no key of the issuer verifies the token; check jwksUri in OIDC_ISSUERS, and that the token is meant for this API';
}
