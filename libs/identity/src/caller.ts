import type { Role } from '@safeguard/contracts';
import type { AccessContext } from '@safeguard/persistence';

/** The caller, taken from a verified token and never from the request. */
export interface Caller extends AccessContext {
  readonly issuer: string;
  /** `${issuer}|${subject}`. The same subject at two issuers is two users. */
  readonly userId: string;
  readonly organisation: string;
  readonly roles: readonly Role[];
  readonly name: string;
  /** Where alerts are sent until the user chooses otherwise. Absent if the issuer does not provide it. */
  readonly email?: string;
  /** The user's language tag (`locale`), for those alerts. */
  readonly locale?: string;
  /** A digest of the issuer's id for the person behind the account, if it provides one. */
  readonly person?: string;
  /** For an external user who came by a signed link, without account or role, the capacity in which they were asked (`physician`). */
  readonly actsAs?: string;
  /** True for a client acting for itself (client credentials), which cannot take human decisions. */
  readonly machine?: boolean;
  /** The digest of the certificate that the token is bound to (`x5t#S256`). The gateway requires that certificate. */
  readonly certificate?: string;
  /** The scopes of a machine's token. If absent, only the roles determine access. */
  readonly scopes?: readonly string[];
  /** When the token was issued, in seconds since 1970 (`iat`), if the issuer says. */
  readonly issuedAt?: number;
  /** When the user last authenticated, in seconds since 1970 (`auth_time`), if the issuer says. */
  readonly authenticatedAt?: number;
  /** How the user authenticated, in the issuer's terms (`acr`). */
  readonly acr?: readonly string[];
}
