import { ConfigError } from '@safeguard/platform';
import { plainToInstance, Type } from 'class-transformer';
import {
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsOptional,
  IsString,
  IsUrl,
  Length,
  Matches,
  ValidateNested,
  validateSync,
} from 'class-validator';
import { ClaimRules, namesKnownRoles, StepUpRule } from './claim-rules.js';

export const ORGANISATION_ID = /^[a-z0-9][a-z0-9-]{0,62}$/;
const MAIL_DOMAIN = /^[a-z0-9-]+(\.[a-z0-9-]+)*$/;
const WEB = { protocols: ['http', 'https'], require_protocol: true, require_tld: false };

/** How people sign in at an issuer through the gateway. Without it the issuer's tokens are accepted and its people do not sign in here. */
export class BrowserSignIn {
  /** Names the issuer in addresses: `/auth/callback/<id>` is what it sends people back to. */
  @Matches(/^[a-z0-9][a-z0-9-]{0,30}$/) readonly id!: string;
  /** What people choose by. */
  @IsString() @Length(1, 100) readonly label!: string;
  @IsString() @Length(1, 200) readonly clientId!: string;
  /** File with the client's secret, or with its private key as a JWK (private_key_jwt); with neither the client is public. */
  @IsOptional() @IsString() @Length(1, 1_024) readonly clientSecretFile?: string;
  @IsOptional() @IsString() @Length(1, 1_024) readonly clientKeyFile?: string;
  /** For Entra ID: a PEM file with the client's certificate and its RSA private key. */
  @IsOptional() @IsString() @Length(1, 1_024) readonly clientCertificateFile?: string;
  @IsString() @Length(6, 500) @Matches(/(^| )openid( |$)/) readonly scope: string = 'openid profile api';
  /** Claim in which id token and access token name one person alike: `oid` at Entra ID, whose `sub` differs for each application. */
  @Matches(/^(sub|oid)$/) readonly personClaim: string = 'sub';
}

/** An issuer of sign-in that is trusted. Several at once. */
export class OidcIssuer {
  /** Compared with `iss` character by character. */
  @IsUrl(WEB) readonly issuer!: string;
  @IsString() @Length(1, 200) readonly audience!: string;
  /** Taken from the issuer's discovery document when absent. */
  @IsOptional() @IsUrl(WEB) readonly jwksUri?: string;
  /** The organisations it may speak for; absent = any that no other issuer is bound to. With them it needs `claims.roleNames`. */
  @IsOptional() @IsArray() @ArrayMinSize(1) @ArrayUnique() @Matches(ORGANISATION_ID, { each: true }) readonly organisations?: string[];
  /** Domains of its people's mail: they sign in, and no link to sign or to join by is sent there. */
  @IsOptional() @IsArray() @ArrayMinSize(1) @ArrayUnique() @Matches(MAIL_DOMAIN, { each: true }) readonly mailDomains?: string[];
  @ValidateNested() @Type(() => ClaimRules) readonly claims: ClaimRules = new ClaimRules();
  @ValidateNested() @Type(() => StepUpRule) readonly stepUp: StepUpRule = new StepUpRule();
  @IsOptional() @ValidateNested() @Type(() => BrowserSignIn) readonly signIn?: BrowserSignIn;
}

const boundTo = ({ organisations, claims }: OidcIssuer): string[] => organisations ?? Object.values(claims.organisationNames ?? {});
const spokenForElsewhere = new WeakMap<OidcIssuer, ReadonlySet<string>>();

/** Whether this issuer's tokens are believed about this organisation: an authority with a directory is spoken for by it alone. */
export function speaksFor(issuer: OidcIssuer, organisation: string): boolean {
  if (issuer.organisations !== undefined) return issuer.organisations.includes(organisation);
  return spokenForElsewhere.get(issuer)?.has(organisation) !== true;
}

/** Reads OIDC_ISSUERS: a JSON list. Names what is wrong, not what it holds. */
export function oidcIssuers(text: string): OidcIssuer[] {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    throw new ConfigError(['OIDC_ISSUERS is no JSON']);
  }
  if (!Array.isArray(parsed) || parsed.length === 0) throw new ConfigError(['OIDC_ISSUERS must be a list of at least one issuer']);
  const issuers = parsed.map(readIssuer);
  refuseAmbiguous(issuers, ({ issuer }) => issuer, 'issuer');
  refuseAmbiguous(issuers, ({ signIn }) => signIn?.id, 'signIn.id');
  for (const issuer of issuers) spokenForElsewhere.set(issuer, new Set(issuers.filter((each) => each !== issuer).flatMap(boundTo)));
  return issuers;
}

function readIssuer(each: unknown, index: number): OidcIssuer {
  const name = `OIDC_ISSUERS[${String(index)}]`;
  if (typeof each !== 'object' || each === null) throw new ConfigError([`${name} is no object`]);
  const issuer = plainToInstance(OidcIssuer, each, { exposeDefaultValues: true });
  const problems = validateSync(issuer, { whitelist: true, forbidNonWhitelisted: true });
  if (problems.length > 0) throw new ConfigError(problems.map((problem) => `${name}.${problem.property} is not usable`));
  if (!namesKnownRoles(issuer.claims.roleNames)) throw new ConfigError([`${name}.claims.roleNames names a role that does not exist`]);
  // Some roles reach beyond their organisation: a partner's own directory could make a monitor of everybody's cases.
  if (boundTo(issuer).length > 0 && issuer.claims.roleNames === undefined)
    throw new ConfigError([`${name}.claims.roleNames must name the roles that an issuer of certain organisations may give`]);
  // Else an id token, which every page of the client's may see, would pass for an access token.
  if (issuer.signIn?.clientId === issuer.audience) throw new ConfigError([`${name}.audience must not be the client's own id`]);
  const { clientSecretFile, clientKeyFile, clientCertificateFile } = issuer.signIn ?? {};
  const credentials = Object.entries({ 'a secret': clientSecretFile, 'a key': clientKeyFile, 'a certificate': clientCertificateFile });
  const given = credentials.flatMap(([kind, file]) => (file === undefined ? [] : [kind]));
  if (given.length > 1) throw new ConfigError([`${name}.signIn has ${given.join(' and ')}; keep one`]);
  return issuer;
}

/** Two of one name would make it a matter of order who is believed. */
function refuseAmbiguous(issuers: readonly OidcIssuer[], nameOf: (issuer: OidcIssuer) => string | undefined, field: string): void {
  const names = issuers.map(nameOf).filter((name) => name !== undefined);
  if (new Set(names).size !== names.length) throw new ConfigError([`OIDC_ISSUERS names the same ${field} twice`]);
}
