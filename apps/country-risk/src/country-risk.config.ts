import { AuditLogConfig } from '@safeguard/audit';
import { IsIn, IsInt, IsJSON, IsString, IsUrl, Max, Min } from 'class-validator';
import { Type } from 'class-transformer';

export class CountryRiskConfig extends AuditLogConfig {
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly DATABASE_URL!: string;
  @IsUrl({ protocols: ['amqp', 'amqps'], require_tld: false }) readonly AMQP_URL!: string;
  @IsString() readonly OIDC_ISSUERS!: string;
  /** Interval between checks for outdated reviews. */
  @Type(() => Number) @IsInt() @Min(10) @Max(600_000) readonly COUNTRY_RISK_SWEEP_MS: number = 1_000;
  /** JSON object of authorities and the States (ISO 3166-1) they belong to: what a State adds to the core applies to their returns. */
  @IsJSON() readonly COUNTRY_RISK_AUTHORITY_STATES: string = '{}';
  /** `true` puts the rulebook of this program in force although a later one has followed it here. */
  @IsIn(['true', 'false']) readonly COUNTRY_RISK_RULEBOOK_ROLLBACK: string = 'false';
  /** `false` leaves the shipped snapshot of country figures unloaded, so that only analysts' imports are added. */
  @IsIn(['true', 'false']) readonly COUNTRY_RISK_SNAPSHOT: string = 'true';
  /** `true` fills gaps in the demonstration destinations' data with invented values; never where real people are returned. */
  @IsIn(['true', 'false']) readonly COUNTRY_RISK_DEMONSTRATION: string = 'false';
}
