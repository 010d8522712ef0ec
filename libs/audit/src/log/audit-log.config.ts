import { IsPositiveOutsideTests } from '@safeguard/platform';
import { Type } from 'class-transformer';
import { IsInt, IsOptional, IsString, Length, Matches, Max } from 'class-validator';

/** Every service that keeps an audit log is configured with these. */
export class AuditLogConfig {
  /** Ed25519 keys in PEM: the first signs this service's checkpoints, the others signed earlier ones. Kept apart from the database. */
  @IsString() @Length(1, 1024) readonly AUDIT_KEY_FILE!: string;
  /** Ids of keys that are lost for good, as a refused start names them, separated by spaces: the service runs, and signs nothing. */
  @IsOptional() @Matches(/^[0-9a-f]{8}( +[0-9a-f]{8})*$/) readonly AUDIT_LOST_KEYS?: string;
  /** What the names of the logs begin with, worldwide unique: the public address, without scheme. Never changed afterwards. */
  @Matches(/^[a-z0-9][a-z0-9.:/_-]{0,199}$/) readonly AUDIT_ORIGIN: string = 'localhost/api/audit';
  /** Verifier keys of witnesses whose cosignatures are taken, separated by spaces. */
  @IsOptional() @IsString() @Length(1, 20_000) readonly AUDIT_WITNESSES?: string;
  /** Where witnesses (C2SP tlog-witness) take checkpoints, separated by spaces: each gets the newest once a minute. */
  @IsOptional()
  @Matches(/^\s*((https:\/\/|http:\/\/(localhost|127\.0\.0\.1)[:/])\S+\s*)+$/)
  @Length(1, 20_000)
  readonly AUDIT_SEND_TO?: string;
  /** How often entries are numbered and signed; 0 = never, for tests that do it themselves. */
  @Type(() => Number) @IsInt() @IsPositiveOutsideTests() @Max(60_000) readonly AUDIT_EVERY_MS: number = 1_000;
}
