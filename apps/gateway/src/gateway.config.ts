import { AuditLogConfig } from '@safeguard/audit';
import { Type } from 'class-transformer';
import { IsInt, IsOptional, IsString, IsUrl, Length, Matches, Max, Min } from 'class-validator';

const HTTP = { protocols: ['http', 'https'], require_tld: false };
const AMQP = { protocols: ['amqp', 'amqps'], require_tld: false };

export class GatewayConfig extends AuditLogConfig {
  @IsUrl(HTTP) readonly INTAKE_URL!: string;
  @IsUrl(HTTP) readonly COUNTRY_RISK_URL!: string;
  @IsUrl(HTTP) readonly REINTEGRATION_PARTNER_URL!: string;
  @IsUrl(HTTP) readonly NOTIFICATION_URL!: string;
  /** The issuer for people without a directory, as the gateway reaches it; absent = there is none. */
  @IsOptional() @IsUrl(HTTP) readonly ISSUER_API_URL?: string;
  @IsUrl(AMQP) readonly AMQP_URL!: string;
  @IsString() readonly OIDC_ISSUERS!: string;
  /** The gateway's own database: sessions of browsers, and the record of who signed in. */
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly DATABASE_URL!: string;
  /** File of base64 lines of 32 random bytes: the first seals sessions, the others still open what they sealed. */
  @IsString() @Length(1, 1_024) readonly GATEWAY_SESSION_KEY_FILE!: string;
  /** Where browsers reach the gateway; what they say they come from is compared with it, and issuers send people back there. */
  @IsUrl({ ...HTTP, require_protocol: true }) readonly GATEWAY_PUBLIC_URL!: string;
  /** What letters and pages call organisations, by their ids: a JSON object. One that is not in it is called by its id. */
  @IsOptional() @IsString() @Length(2, 100_000) readonly GATEWAY_ORGANISATION_NAMES?: string;
  /** A session ends when nobody did anything for so long, and in any case after the second. */
  @Type(() => Number) @IsInt() @Min(120) @Max(86_400) readonly GATEWAY_SESSION_IDLE_SECONDS: number = 1_800;
  @Type(() => Number) @IsInt() @Min(120) @Max(604_800) readonly GATEWAY_SESSION_ABSOLUTE_SECONDS: number = 36_000;
  /** Requests of one person a minute. */
  @Type(() => Number) @IsInt() @Min(1) readonly GATEWAY_RATE_PER_MINUTE: number = 6_000;
  /** Requests of one machine account a minute: case systems hand over whole registers. */
  @Type(() => Number) @IsInt() @Min(1) readonly GATEWAY_MACHINE_RATE_PER_MINUTE: number = 600_000;
  /** Requests of one address a minute to what is open to everybody. */
  @Type(() => Number) @IsInt() @Min(1) readonly GATEWAY_OPEN_RATE_PER_MINUTE: number = 600;
  /** Refused tokens of one address a minute, after which its bad ones get 429 and its cookies are looked up in turn. */
  @Type(() => Number) @IsInt() @Min(1) readonly GATEWAY_REFUSALS_PER_MINUTE: number = 300;
  /** How long a service may think before it begins to answer. */
  @Type(() => Number) @IsInt() @Min(1) @Max(600) readonly GATEWAY_UPSTREAM_TIMEOUT_SECONDS: number = 30;
  /** Connections to each service that one organisation may have at once; strangers share as many. */
  @Type(() => Number) @IsInt() @Min(1) @Max(1_000) readonly GATEWAY_UPSTREAM_CONNECTIONS: number = 64;
  /** Live streams at once, of everybody and of one caller. */
  @Type(() => Number) @IsInt() @Min(1) readonly GATEWAY_STREAMS: number = 2_000;
  @Type(() => Number) @IsInt() @Min(1) readonly GATEWAY_STREAMS_PER_CALLER: number = 10;
  @Type(() => Number) @IsInt() @Min(1) @Max(300) readonly GATEWAY_HEARTBEAT_SECONDS: number = 20;
  /** Addresses or networks of reverse proxies whose X-Forwarded-For is believed, separated by commas. */
  @IsOptional() @IsString() @Matches(/^[0-9a-fA-F.:/]+(,[0-9a-fA-F.:/]+)*$/) readonly GATEWAY_TRUSTED_PROXIES?: string;

  /** Scheme, host and port of GATEWAY_PUBLIC_URL, as browsers write an origin. */
  get publicOrigin(): string {
    return new URL(this.GATEWAY_PUBLIC_URL).origin;
  }
}
