import { ROLES } from '@safeguard/contracts';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsInt, IsObject, IsOptional, Matches, Max, Min } from 'class-validator';

/** A claim by its path: `roles`, `realm_access.roles`. Names that hold dots themselves are written with `\\.`. */
const CLAIM_PATH = /^[\x21-\x7e]{1,200}$/;
const ACR = /^[\x21\x23-\x5b\x5d-\x7e]{1,200}$/;

/** The claims in which an issuer's tokens hold each value. */
export class ClaimRules {
  @Matches(CLAIM_PATH) readonly organisation: string = 'organisation';
  @Matches(CLAIM_PATH) readonly roles: string = 'roles';
  @Matches(CLAIM_PATH) readonly name: string = 'name';
  @Matches(CLAIM_PATH) readonly email: string = 'email';
  @Matches(CLAIM_PATH) readonly acr: string = 'acr';
  /**
   * The claim that identifies the person across issuers, such as a staff number. Two accounts of one person then count as one signatory.
   */
  @IsOptional() @Matches(CLAIM_PATH) readonly person?: string;
  /** Maps the issuer's role or group names to ours. Unlisted names grant nothing. Without this map, tokens must use our role names. */
  @IsOptional() @IsObject() readonly roleNames?: Readonly<Record<string, string>>;
  /** Maps the issuer's organisation ids, such as tenants or groups, to ours. If set, unlisted ids are refused. */
  @IsOptional() @IsObject() readonly organisationNames?: Readonly<Record<string, string>>;
}

/** How recent and how strong a sign-in must be for the actions that the policy marks `fresh`. */
export class StepUpRule {
  @IsInt() @Min(60) @Max(86_400) readonly maxAgeSeconds: number = 900;
  /** The token's `acr` must be one of these. If absent, any sign-in method is accepted. */
  @IsOptional() @IsArray() @ArrayMinSize(1) @ArrayMaxSize(10) @ArrayUnique() @Matches(ACR, { each: true }) readonly acrValues?: string[];
}

/** Returns the value at a path. Reads own properties only, so that `constructor` is not a claim. */
export function claimAt(claims: Readonly<Record<string, unknown>>, path: string): unknown {
  return path
    .split(/(?<!\\)\./)
    .map((step) => step.replaceAll('\\.', '.'))
    .reduce<unknown>((value, step) => {
      if (typeof value !== 'object' || value === null || !Object.hasOwn(value, step)) return undefined;
      return (value as Record<string, unknown>)[step];
    }, claims);
}

/** Whether every value of `roleNames` is a role that users may hold. */
export const mapsToKnownRoles = (names: Readonly<Record<string, string>> | undefined): boolean =>
  Object.values(names ?? {}).every((role) => (ROLES as readonly unknown[]).includes(role));
