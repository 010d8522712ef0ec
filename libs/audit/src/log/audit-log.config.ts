import { IsPositiveOutsideTests } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { IsInt, IsOptional, IsString, Length, Matches, Max } from 'class-validator';

/** Settings of every service that keeps an audit log. */
export class AuditLogConfig {
  /** PEM file of Ed25519 keys. The first signs checkpoints; the others verify earlier ones. Keep it apart from the database. */
  @IsString() @Length(1, 1024) readonly AUDIT_KEY_FILE!: string;
  /** Ids of permanently lost keys, separated by spaces. If the key that signed the log is listed, the service runs but signs nothing. */
  @IsOptional() @Matches(/^[0-9a-f]{8}( +[0-9a-f]{8})*$/) readonly AUDIT_LOST_KEYS?: string;
  /** Prefix of the log names: the public address without its scheme. It cannot change after the first start. */
  @Matches(/^[a-z0-9][a-z0-9.:/_-]{0,199}$/) readonly AUDIT_ORIGIN: string = 'localhost/api/audit';
  /** Verifier keys of accepted witnesses, separated by spaces. */
  @IsOptional() @IsString() @Length(1, 20_000) readonly AUDIT_WITNESSES?: string;
  /** Witness addresses (C2SP tlog-witness), separated by spaces. Each receives the newest checkpoint once a minute. */
  @IsOptional()
  @Matches(/^\s*((https:\/\/|http:\/\/(localhost|127\.0\.0\.1)[:/])\S+\s*)+$/)
  @Length(1, 20_000)
  readonly AUDIT_SEND_TO?: string;
  /** Interval for numbering and signing entries. Only tests may set 0, which disables it. */
  @Type(() => Number) @IsInt() @IsPositiveOutsideTests() @Max(60_000) readonly AUDIT_EVERY_MS: number = 1_000;
}
