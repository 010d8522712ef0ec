import { AuditLogConfig } from '@safeguard/audit';
import { IsPositiveOutsideTests } from '@safeguard/platform';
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
  /** `true` fetches every feed on its schedule. A comma-separated list of source names fetches only those. */
  @IsString() readonly COUNTRY_RISK_FEEDS: string = 'false';
  /** JSON object of source names and the addresses of mirrors to fetch them from. */
  @IsJSON() readonly COUNTRY_RISK_FEED_URLS: string = '{}';
  /** JSON object of source names and the tokens or application names that their publishers require. */
  @IsJSON() readonly COUNTRY_RISK_FEED_TOKENS: string = '{}';
  /** Pause between two checks for feeds that are due, in milliseconds. */
  @Type(() => Number) @IsInt() @IsPositiveOutsideTests() @Max(600_000) readonly COUNTRY_RISK_FEED_POLL_MS: number = 10_000;
}
