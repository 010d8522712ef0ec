import { AuditLogConfig } from '@safeguard/audit';
import { IsPositiveOutsideTests } from '@safeguard/platform';
import { Transform, Type } from 'class-transformer';
import { IsBoolean, IsInt, IsOptional, IsString, IsUrl, Length, Matches, Max, Min } from 'class-validator';

export class ReintegrationPartnerConfig extends AuditLogConfig {
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly DATABASE_URL!: string;
  @IsUrl({ protocols: ['amqp', 'amqps'], require_tld: false }) readonly AMQP_URL!: string;
  /** Trusted issuers of sign-in: a JSON list. */
  @IsString() readonly OIDC_ISSUERS!: string;
  /** Set to the same value as in the gateway. E-mails and pages for partners take the authority's name from this setting. */
  @IsOptional() @IsString() @Length(2, 100_000) readonly GATEWAY_ORGANISATION_NAMES?: string;
  /** The number that partners call to confirm an arrival or in an emergency, usually the liaisons' desk. Example: +41 22 555 0100. */
  @IsOptional()
  @Matches(/^\+\d[\d ]{5,24}$/, { message: 'must be an international number such as +41 22 555 0100' })
  readonly REINTEGRATION_PARTNER_CONTACT_PHONE?: string;
  /** Interval for checking deadlines. Only tests may set 0, which disables it. */
  @Type(() => Number) @IsInt() @IsPositiveOutsideTests() @Max(60_000) readonly REINTEGRATION_PARTNER_DUE_POLL_MS: number = 5_000;
  /** Loads invented partners at start-up, for demonstrations. Never enable it where real people are served. */
  @Transform(({ value }) => (value === 'true' ? true : value === 'false' ? false : (value as unknown)))
  @IsBoolean()
  readonly REINTEGRATION_PARTNER_DEMONSTRATION: boolean = false;
  /** Overrides the free places at each location of an invented partner, for load tests. */
  @IsOptional() @Type(() => Number) @IsInt() @Min(1) @Max(1_000_000) readonly REINTEGRATION_PARTNER_DEMONSTRATION_PLACES?: number;
}
