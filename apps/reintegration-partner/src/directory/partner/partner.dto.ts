import { ApiProperty, ApiPropertyOptional, PartialType } from '@nestjs/swagger';
import {
  countryOfRegion,
  FACTS,
  IsCountryCode,
  IsDay,
  IsMailAddress,
  IsRegionCode,
  isRegionCode,
  SERVICE_CODES,
  whyNoRegionOf,
} from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { PageQuery } from '@safeguard/platform';
import { Transform, Type } from 'class-transformer';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  Equals,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsNumber,
  IsOptional,
  IsString,
  IsUUID,
  Length,
  Matches,
  Max,
  Min,
  ValidateBy,
  ValidateIf,
  ValidateNested,
} from 'class-validator';
import { EXCLUDABLE_GROUPS } from '../../matching/candidate.js';
import { PARTNER_CONFLICTS } from '../../matching/partner-eligibility.js';
import type { PartnerConflict } from '../../matching/partner-eligibility.js';

export const PARTNER_STATUSES = ['invited', 'vetted', 'suspended'] as const;
export const COMPETENCES = ['lgbti', 'minority'] as const;
export const SPECIALISATIONS = ['trafficking', 'children', 'health', 'disability', 'protection'] as const;
const GENDERS = FACTS.gender.values;
const LANGUAGE = /^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}$/;

/** null takes a date back. */
const OptionalDay = (): PropertyDecorator => (target, key) => {
  ApiPropertyOptional({ format: 'date', nullable: true, type: String })(target, key);
  ValidateIf((_: object, value: unknown) => value !== null && value !== undefined)(target, key);
  IsDay()(target, key);
};

const Codes =
  (values: readonly string[], most: number): PropertyDecorator =>
  (target, key) => {
    ApiPropertyOptional({ enum: values, isArray: true })(target, key);
    for (const rule of [IsOptional(), IsArray(), ArrayMaxSize(most), ArrayUnique(), IsIn(values, { each: true })]) rule(target, key);
  };

/** A district of another country is near no place of risk: anybody would be housed there. */
const LiesInItsCountry = (): PropertyDecorator =>
  ValidateBy(
    {
      name: 'region',
      validator: {
        validate: (district: unknown, args) =>
          typeof district !== 'string' || countryOfRegion(district) === (args?.object as PlaceDto).country,
        defaultMessage: () => 'must be districts of the country of the place',
      },
    },
    { each: true },
  );

function whyNotServed({ country, regions }: PlaceDto): string | undefined {
  const codes = Array.isArray(regions) ? regions.filter(isRegionCode) : [];
  return codes.map((region) => whyNoRegionOf(country, region)).find((detail) => detail !== null);
}

/** A place that serves a region to which no return leads would be offered nobody, and nobody would see why. */
const AreRegionsOfReturns = (): PropertyDecorator =>
  ValidateBy({
    name: 'region',
    validator: {
      validate: (_, args) => whyNotServed(args?.object as PlaceDto) === undefined,
      defaultMessage: (args) => `one of them ${whyNotServed(args?.object as PlaceDto) ?? ''}`,
    },
  });

export class PlaceDto {
  @ApiProperty() @IsCountryCode() country!: string;
  /** ISO 3166-2 regions served from there; empty or absent = the whole country. */
  @ApiPropertyOptional({ isArray: true, type: String })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(200)
  @ArrayUnique()
  @IsRegionCode({ each: true })
  @AreRegionsOfReturns()
  regions?: string[];
  /** ISO 3166-2 districts where people are received: compared with places of risk, which have no other codes. */
  @ApiPropertyOptional({ isArray: true, type: String })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(200)
  @ArrayUnique()
  @IsRegionCode({ each: true })
  @LiesInItsCountry()
  premises?: string[];
  /** What the partner calls it; never an address. */
  @ApiProperty({ maxLength: 80 }) @IsString() @Length(1, 80) label!: string;
}

export class ServiceDto {
  @ApiProperty({ enum: SERVICE_CODES }) @IsIn(SERVICE_CODES) code!: ServiceCode;
  /** Units of docs/reference/generated/codes.md#services that may be held on one day, of shelter in one night. */
  @ApiProperty({ minimum: 0 }) @IsInt() @Min(0) @Max(10_000_000) places!: number;
  /** Absent: the only place of the partner. */
  @ApiPropertyOptional({ format: 'uuid' }) @IsOptional() @IsUUID() placeId?: string;
  /** Genders it is open to; empty or absent = all. */
  @Codes(GENDERS, 10) genders?: string[];
  /** Shelter shared by women and men. */
  @ApiPropertyOptional() @IsOptional() @IsBoolean() mixed?: boolean;
  /** Groups it cannot take; empty or absent = it takes them. */
  @Codes(EXCLUDABLE_GROUPS, 10) excludes?: string[];
  @ApiPropertyOptional({ default: true }) @IsOptional() @IsBoolean() active?: boolean;
}

export class ServiceChangeDto {
  @ApiPropertyOptional({ minimum: 0 }) @IsOptional() @IsInt() @Min(0) @Max(10_000_000) places?: number;
  @Codes(GENDERS, 10) genders?: string[];
  @ApiPropertyOptional() @IsOptional() @IsBoolean() mixed?: boolean;
  @Codes(EXCLUDABLE_GROUPS, 10) excludes?: string[];
  @ApiPropertyOptional() @IsOptional() @IsBoolean() active?: boolean;
}

export class PartnerFields {
  @ApiProperty({ maxLength: 160 }) @IsString() @Length(1, 160) name!: string;
  @ApiPropertyOptional({ enum: PARTNER_STATUSES, default: 'invited' })
  @IsOptional()
  @IsIn(PARTNER_STATUSES)
  status?: (typeof PARTNER_STATUSES)[number];
  @OptionalDay() vettingExpiresOn?: string | null;
  @ApiPropertyOptional({ maxLength: 80, nullable: true, type: String }) @IsOptional() @IsString() @Length(1, 80) registrationNumber?:
    | string
    | null;
  @OptionalDay() registrationExpiresOn?: string | null;
  @OptionalDay() codeOfConductOn?: string | null;
  @OptionalDay() dataProtectionUntil?: string | null;
  /** See docs/concepts/support.md; any of them excludes the partner. */
  @Codes(PARTNER_CONFLICTS, 10) conflicts?: PartnerConflict[];
  @OptionalDay() conflictDeclaredOn?: string | null;
  @ApiPropertyOptional({ isArray: true, type: String })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(50)
  @ArrayUnique()
  @Matches(LANGUAGE, { each: true })
  languages?: string[];
  @ApiPropertyOptional() @IsOptional() @IsBoolean() interpreterPaid?: boolean;
  @ApiPropertyOptional() @IsOptional() @IsBoolean() childLicensed?: boolean;
  @ApiPropertyOptional() @IsOptional() @IsBoolean() childPolicy?: boolean;
  @ApiPropertyOptional() @IsOptional() @IsBoolean() childStaffVetted?: boolean;
  @Codes(COMPETENCES, 10) competences?: string[];
  @Codes(SPECIALISATIONS, 10) specialisations?: string[];
  @ApiPropertyOptional({ minimum: 0, maximum: 1, nullable: true, type: Number }) @IsOptional() @IsNumber() @Min(0) @Max(1) outcomeScore?:
    | number
    | null;
  @ApiPropertyOptional({ minimum: 0, nullable: true, type: Number }) @IsOptional() @IsInt() @Min(0) @Max(10_000) answerHours?:
    | number
    | null;
  /** null takes it back. */
  @ApiPropertyOptional({ nullable: true, type: String }) @IsOptional() @IsMailAddress() contactEmail?: string | null;
  /** null takes it back. */
  @ApiPropertyOptional({ nullable: true, type: String })
  @IsOptional()
  @Matches(/^\+?[0-9 ()/-]{4,30}$/)
  contactPhone?: string | null;
  /** Without an account a liaison answers for it. */
  @ApiPropertyOptional({ default: true }) @IsOptional() @IsBoolean() hasAccount?: boolean;
}

export class PartnerDto extends PartnerFields {
  /** Organisation id of its users. */
  @ApiProperty({ pattern: '^[a-z0-9][a-z0-9-]{0,62}$' }) @Matches(/^[a-z0-9][a-z0-9-]{0,62}$/) organisation!: string;
  @ApiProperty({ isArray: true, type: PlaceDto })
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(100)
  @ValidateNested({ each: true })
  @Type(() => PlaceDto)
  places!: PlaceDto[];
}

/** A further place or, with `placeId`, one on record as it is from now on; its country stays, and so do `premises` that are not sent. */
export class PlaceChangeDto extends PlaceDto {
  @ApiPropertyOptional({ format: 'uuid' }) @IsOptional() @IsUUID() placeId?: string;
  /** People are housed at another address from now on, also within a district: promises of housing given there lapse. */
  @ApiPropertyOptional() @IsOptional() @IsBoolean() moved?: boolean;
}

/** What an operator may change; places stay, services are changed one by one. */
export class PartnerChangeDto extends PartialType(PartnerFields) {
  @ApiPropertyOptional({ isArray: true, type: PlaceChangeDto })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(100)
  @ValidateNested({ each: true })
  @Type(() => PlaceChangeDto)
  places?: PlaceChangeDto[];
  /** null takes back what waits for a second operator. */
  @ApiPropertyOptional({ nullable: true, type: String })
  @ValidateIf((_, value) => value !== undefined)
  @Equals(null)
  proposed?: null;
}

export class PartnerPageDto extends PageQuery {
  @ApiPropertyOptional() @IsOptional() @IsCountryCode() country?: string;
  @ApiPropertyOptional({ enum: PARTNER_STATUSES }) @IsOptional() @IsIn(PARTNER_STATUSES) status?: string;
  /** Only those whose yearly declaration of conflicts is missing or too old. */
  @ApiPropertyOptional() @IsOptional() @Transform(({ value }) => value === 'true' || value === true) @IsBoolean() undeclared?: boolean;
}

/** See docs/concepts/support.md, declared yearly by the partner itself. */
export class ConflictDeclarationDto {
  /** Everything that applies; empty = nothing does. */
  @ApiProperty({ enum: PARTNER_CONFLICTS, isArray: true })
  @IsArray()
  @ArrayUnique()
  @IsIn(PARTNER_CONFLICTS, { each: true })
  conflicts!: PartnerConflict[];
}
