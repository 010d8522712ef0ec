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
  /** JSON object that maps each authority to its State (ISO 3166-1). That State's overlay applies to the authority's returns. */
  @IsJSON() readonly COUNTRY_RISK_AUTHORITY_STATES: string = '{}';
  /** `true` activates this release's rulebook even if a later rulebook has replaced it in this installation. */
  @IsIn(['true', 'false']) readonly COUNTRY_RISK_RULEBOOK_ROLLBACK: string = 'false';
  /** `false` leaves the shipped snapshot of country figures unloaded, so that only analysts' imports are added. */
  @IsIn(['true', 'false']) readonly COUNTRY_RISK_SNAPSHOT: string = 'true';
  /** `true` fills gaps in the demonstration destinations' data with invented values. Never use it with real cases. */
  @IsIn(['true', 'false']) readonly COUNTRY_RISK_DEMONSTRATION: string = 'false';
  /**
   * `true` fetches every feed; a comma-separated list fetches only the listed feeds. `auto` skips feeds that lack a token, and skips all
   * feeds in a demonstration.
   */
  @IsString() readonly COUNTRY_RISK_FEEDS: string = 'false';
  /** JSON object of source names and the addresses of mirrors to fetch them from. */
  @IsJSON() readonly COUNTRY_RISK_FEED_URLS: string = '{}';
  /** JSON object of source names and the tokens or application names that their publishers require. */
  @IsJSON() readonly COUNTRY_RISK_FEED_TOKENS: string = '{}';
  /** Pause between two checks for feeds that are due, in milliseconds. */
  @Type(() => Number) @IsInt() @IsPositiveOutsideTests() @Max(600_000) readonly COUNTRY_RISK_FEED_POLL_MS: number = 10_000;
}
