import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  Max,
  Min,
} from 'class-validator';
import { CaseMessage } from './message.js';
import { ListOf } from './nested-fields.js';
import { IsCountryCode, IsDay, IsRegionCode } from './validators.js';
import { FACTS } from './vocabulary/facts.js';
import { HOST_SERVICES } from './vocabulary/host-services.js';
import type { ServiceCode } from './vocabulary/services.js';

/**
 * Stands in for the authority of a host request. No organisation can have this id, so no officer passes a check or a row-level policy for
 * such a request, and its alerts never escalate to an officer.
 */
export const HOST_AUTHORITY = '(host)';

abstract class AboutHostSupport extends CaseMessage {
  /** A random id, used only for this request. It identifies neither a referral nor a return. */
  @IsUUID() caseRef!: string;
}

/** A referred person needs services in the host country (docs/concepts/assistance.md). A request is never amended. */
export class HostSupportRequested extends AboutHostSupport {
  static readonly type: string = 'assistance.requested';
  @IsCountryCode() country!: string;
  @IsOptional() @IsRegionCode() region!: string | null;
  /** First and last day of the services. */
  @IsDay() from!: string;
  @IsDay() until!: string;
  @IsArray() @ArrayNotEmpty() @ArrayUnique() @IsIn(HOST_SERVICES, { each: true }) services!: ServiceCode[];
  /** Partners have hours to reply, instead of working days. */
  @IsBoolean() urgent!: boolean;
  /** The organisation that keeps the referral. Partners that it has vetted may be asked too. */
  @IsOptional() @IsString() @Length(1, 64) keeper?: string;
  /** An emergency bed, needed from tonight. */
  @IsOptional() @IsBoolean() emergency?: boolean;
  /** `unknown`: the age is in doubt, and the person is matched as a child. */
  @IsIn(['adult', 'child', 'unknown']) ageBand!: 'adult' | 'child' | 'unknown';
  @IsIn([...FACTS.gender.values, 'unknown']) gender!: string;
  @IsArray() @ArrayMaxSize(20) @IsString({ each: true }) @Length(2, 35, { each: true }) languages!: string[];
  /** The person's children who need the services too. */
  @IsInt() @Min(0) @Max(20) children!: number;
  /** Regions in which the person must not be received. */
  @IsArray() @ArrayMaxSize(200) @IsString({ each: true }) excludedPlaces!: string[];
}

/** The request ends before its last day: offers are withdrawn and reserved places released. */
export class HostSupportEnded extends AboutHostSupport {
  static readonly type: string = 'assistance.ended';
}

export class HostProvider {
  @IsUUID() partnerId!: string;
  @IsString() @Length(1, 64) organisation!: string;
  @IsString() @Length(1, 500) name!: string;
  @IsArray() @ArrayUnique() @IsIn(HOST_SERVICES, { each: true }) services!: ServiceCode[];
  /** Regions in which the partner receives people. The directory holds no street addresses. */
  @IsOptional() @IsArray() @IsString({ each: true }) places?: string[];
  @IsOptional() @IsString() phone?: string | null;
}

/** The whole state of a host request. It replaces the other `support.*` messages, which only ever concern returns. */
export class HostSupportChanged extends AboutHostSupport {
  static readonly type: string = 'support.host-changed';
  /** The highest version wins. */
  @IsInt() @Min(1) version!: number;
  @Matches(/^SR-\d{6,19}$/) number!: string;
  /** One entry for each valid confirmation. */
  @ListOf(HostProvider, 40) providers!: HostProvider[];
  /** Services for which no suitable partner is left to ask. */
  @IsArray() @ArrayUnique() @IsIn(HOST_SERVICES, { each: true }) nobodyFor!: ServiceCode[];
  /** A confirmation was withdrawn or lapsed, and has not been replaced. */
  @IsBoolean() lost!: boolean;
  @IsBoolean() ended!: boolean;
}
